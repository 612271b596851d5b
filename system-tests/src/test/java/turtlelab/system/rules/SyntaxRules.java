package turtlelab.system.rules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Rules that need a Java syntax tree, which the JDK's parser provides. */
final class SyntaxRules {

    static final int MAX_METHOD_LINES = 50;

    private static final Set<String> STEPS = Set.of("Given", "When", "Then", "And", "But");

    private SyntaxRules() {}

    /** All rules for all sources at once: every file is parsed only once, by one parser. */
    static List<RuleViolation> check(List<SourceFile> sources) {
        var texts = new LinkedHashMap<URI, Text>();
        sources.stream().filter(SourceFile::isJava).map(Text::new).forEach(text -> texts.put(text.toUri(), text));
        var findings = new ArrayList<RuleViolation>();
        var javac = ToolProvider.getSystemJavaCompiler();
        var options = List.of("-proc:none");
        var task = (JavacTask) javac.getTask(null, null, _ -> {}, options, null, texts.values());
        try {
            for (var unit : task.parse())
                new Scanner(texts.get(unit.getSourceFile().toUri()).source, unit, Trees.instance(task), findings)
                        .scan(unit, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return findings;
    }

    /** A source as the parser wants it. */
    private static final class Text extends SimpleJavaFileObject {
        private final SourceFile source;

        Text(SourceFile source) {
            super(URI.create("string:///" + source.name()), Kind.SOURCE);
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source.text();
        }
    }

    private static final class Scanner extends TreeScanner<Void, Void> {
        private final SourceFile source;
        private final CompilationUnitTree unit;
        private final Trees trees;
        private final List<RuleViolation> findings;

        Scanner(SourceFile source, CompilationUnitTree unit, Trees trees, List<RuleViolation> findings) {
            this.source = source;
            this.unit = unit;
            this.trees = trees;
            this.findings = findings;
        }

        @Override
        public Void visitMethod(MethodTree method, Void unused) {
            if (method.getBody() != null) {
                var lines = lineOf(end(method)) - lineOf(start(method)) + 1;
                if (lines > MAX_METHOD_LINES) report(method, method.getName() + " has " + lines + " lines");
                if (isStep(method) && method.getBody().getStatements().isEmpty())
                    report(method, method.getName() + " is an empty step: it passes and proves nothing");
            }
            return super.visitMethod(method, null);
        }

        @Override
        public Void visitAnnotation(AnnotationTree annotation, Void unused) {
            if (nameOf(annotation).equals("Disabled")) report(annotation, "a disabled test is a promise nobody keeps");
            return super.visitAnnotation(annotation, null);
        }

        private static boolean isStep(MethodTree method) {
            return method.getModifiers().getAnnotations().stream()
                    .anyMatch(annotation -> STEPS.contains(nameOf(annotation)));
        }

        private static String nameOf(AnnotationTree annotation) {
            var name = annotation.getAnnotationType().toString();
            return name.substring(name.lastIndexOf('.') + 1);
        }

        private void report(Tree tree, String message) {
            findings.add(source.violation((int) lineOf(start(tree)), message));
        }

        private long start(Tree tree) {
            return trees.getSourcePositions().getStartPosition(unit, tree);
        }

        private long end(Tree tree) {
            return trees.getSourcePositions().getEndPosition(unit, tree);
        }

        private long lineOf(long position) {
            return unit.getLineMap().getLineNumber(position);
        }
    }
}
