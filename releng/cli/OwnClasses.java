import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Turns what our classes leave to be linked at run time into ordinary code: lambdas, joined strings, switches over
 * types, the equality of records and the calls of rules. Each would spin a class at its first use, and is slow until it
 * has run thousands of times. {@code OwnClasses BUNDLE...} rewrites jars or folders in place. Doing it twice changes
 * nothing more.
 */
public final class OwnClasses {
	private static final String OWN = "org/clusterwright/";
	/** The only class of Xtext whose lambdas every parse needs and no archive keeps. */
	private static final String INTERNER = "org/eclipse/xtext/nodemodel/impl/GrammarElementsInterner.class";
	private static final String CLASS = ".class";

	private OwnClasses() {
	}

	public static void main(String[] args) throws IOException {
		for (String bundle : args) {
			if (Files.isDirectory(Path.of(bundle))) {
				rewrite(Path.of(bundle));
			} else {
				try (FileSystem jar = FileSystems.newFileSystem(Path.of(bundle), Map.of("noCompression", "true"))) {
					rewrite(jar.getPath("/"));
				}
			}
		}
	}

	private static void rewrite(Path root) throws IOException {
		Map<String, byte[]> files = new TreeMap<>();
		try (Stream<Path> all = Files.walk(root)) {
			for (Path file : all.filter(path -> path.toString().endsWith(CLASS)).toList()) {
				files.put(root.relativize(file).toString(), Files.readAllBytes(file));
			}
		}
		rewrite(files);
		FileTime built = Files.getLastModifiedTime(root.resolve(JarFile.MANIFEST_NAME));
		for (Map.Entry<String, byte[]> file : files.entrySet()) {
			Files.setLastModifiedTime(Files.write(root.resolve(file.getKey()), file.getValue()), built);
		}
	}

	/** Changes and adds to the files in the map, by their paths. No branch changes, so the stack maps stay valid. */
	static void rewrite(Map<String, byte[]> files) {
		Map<String, ClassNode> own = new LinkedHashMap<>();
		files.forEach((name, content) -> {
			if (name.startsWith(OWN) && name.endsWith(CLASS) || name.equals(INTERNER)) {
				ClassNode type = new ClassNode();
				new ClassReader(content).accept(type, 0);
				PlainConcatenation.replace(type);
				own.put(type.name, type);
			}
		});
		PlainRules.add(own);
		List<ClassNode> types = new ArrayList<>(PlainLambdas.replace(own));
		types.addAll(own.values());
		for (ClassNode type : types) {
			ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
			type.accept(new PlainCode(writer, false));
			files.put(type.name + CLASS, writer.toByteArray());
		}
	}
}
