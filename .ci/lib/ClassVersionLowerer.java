import module java.base;

/** Marks the classes of a jar as Java 24's, the newest Java for Windows that the test under Wine can get. */
void main(String[] args) throws IOException {
    var jar = Path.of(args[0]);
    var original = new ByteArrayInputStream(Files.readAllBytes(jar));
    try (var in = new ZipInputStream(original);
            var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
        out.setLevel(Deflater.NO_COMPRESSION);
        for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            var bytes = in.readAllBytes();
            if (entry.getName().endsWith(".class") && bytes[7] == ClassFile.JAVA_25_VERSION) {
                bytes[7] = ClassFile.JAVA_24_VERSION;
            }
            out.putNextEntry(new ZipEntry(entry.getName()));
            out.write(bytes);
        }
    }
}
