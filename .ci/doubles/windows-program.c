// ssh.exe and vagrant.exe for Wine. The C runtime splits the command line as it does for the real programs. The words
// and the standard streams then go to .ci/doubles/windows-bridge, which runs Linux's program of the same name.
#include <winsock2.h>
#include <fcntl.h>
#include <io.h>
#include <stdint.h>
#include <stdlib.h>
#include <wchar.h>

enum { EXIT_STATUS = 0, BUFFER_SIZE = 1 << 17, FAILED = 255 };

static SOCKET bridge;
static char buffer[BUFFER_SIZE];

static void send_word(const wchar_t *word) {
    send(bridge, buffer, WideCharToMultiByte(CP_UTF8, 0, word, -1, buffer, BUFFER_SIZE, NULL, NULL), 0);
}

static int receive_all(char *to, int size) {
    for (int count; size > 0; to += count, size -= count) {
        if ((count = recv(bridge, to, size, 0)) <= 0) return 0;
    }
    return 1;
}

static DWORD WINAPI forward_input(void *unused) {
    static char input[BUFFER_SIZE];
    DWORD count;
    while (ReadFile(GetStdHandle(STD_INPUT_HANDLE), input, BUFFER_SIZE, &count, NULL) && count > 0) {
        send(bridge, input, count, 0);
    }
    return shutdown(bridge, SD_SEND);
}

int wmain(int count, wchar_t **words) {
    WSADATA data;
    WSAStartup(MAKEWORD(2, 2), &data);
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(BRIDGE_PORT)};
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    bridge = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(bridge, (struct sockaddr *) &address, sizeof address) != 0) return FAILED;

    send(bridge, (char *) &count, sizeof count, 0);
    send_word(_wgetcwd(NULL, 0));
    for (int i = 0; i < count; i++) send_word(words[i]);
    CreateThread(NULL, 0, forward_input, NULL, 0, NULL);

    // A frame is a file descriptor, a length and that many bytes; or EXIT_STATUS and the status.
    int32_t frame[2];
    while (receive_all((char *) frame, sizeof frame)) {
        if (frame[0] == EXIT_STATUS) return frame[1];
        if (!receive_all(buffer, frame[1])) break;
        _setmode(frame[0], _O_BINARY);
        _write(frame[0], buffer, frame[1]);
    }
    return FAILED;
}
