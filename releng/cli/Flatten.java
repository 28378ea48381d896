import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.JSRInlinerAdapter;

/**
 * Makes two jars of many for the flat class path of the headless verbs, since each jar is opened and checked at each start: {@code Flatten DIR JAR...}. One is
 * OpenPGP, which few verbs need and which is as large as all else. Lists of services and the texts of EMF's bundles are joined; of other files with the same name
 * the first counts. Signatures are left out, since the JVM keeps no
 * signed class in its archives; so are the digests of the manifest, which are read at each start; and nothing is compressed. Classes older than
 * Java 6 get stack maps: the JVM archives no class without them, nor what inherits from one, which would be our whole parser.
 * Our own classes stay as the compiler wrote them.
 * Needs ASM on its class path.
 */
public final class Flatten {
	private static final long TIME = 1_000_000_000_000L;
	private static final String OBJECT = "java/lang/Object";

	private static final String OPENPGP = "org/bouncycastle/";
	private static final String CLASS = ".class";
	/** Some jars have classes for newer JVMs beside others that do less, JSch those for today's keys: taken are those for the oldest JVM that runs us. */
	private static final Runtime.Version OLDEST = Runtime.Version.parse("25");
	/** Signatures, manifests, and what is for modules. */
	private static final String LEFT_OUT = "META-INF/[^/]*\\.(SF|RSA|DSA|EC|MF)|META-INF/(versions|maven)/.*|module-info\\.class";
	private static final String JOINED = "META-INF/services/.*|plugin\\.properties";

	private final Map<String, byte[]> files = new LinkedHashMap<>();

	private Flatten() {
	}

	public static void main(String[] args) throws IOException {
		Flatten flatten = new Flatten();
		Manifest manifest = new Manifest();
		for (String jar : List.of(args).subList(1, args.length)) {
			flatten.read(Path.of(jar), manifest);
		}
		// Xtext's own configuration is slow to set up, and would log into the verbs' standard output.
		flatten.files.put("log4j.properties", "log4j.rootLogger=OFF\n".getBytes(StandardCharsets.ISO_8859_1));
		Path directory = Path.of(args[0]);
		flatten.write(directory.resolve("clusterwright.jar"), manifest, name -> !name.startsWith(OPENPGP));
		flatten.write(directory.resolve("openpgp.jar"), manifest, name -> name.startsWith(OPENPGP));
	}

	/** Reads all before anything is written: stack maps need to know who inherits from whom. */
	private void read(Path jar, Manifest manifest) throws IOException {
		try (JarFile in = new JarFile(jar.toFile(), false, ZipFile.OPEN_READ, OLDEST)) {
			if (manifest.getMainAttributes().isEmpty() && in.getManifest() != null) {
				manifest.getMainAttributes().putAll(in.getManifest().getMainAttributes());
			}
			for (JarEntry entry : in.versionedStream().toList()) {
				if (!entry.isDirectory() && !entry.getName().matches(LEFT_OUT)) {
					files.merge(entry.getName(), in.getInputStream(entry).readAllBytes(), (first, next) -> entry.getName().matches(JOINED) ? joined(first, next) : first);
				}
			}
		}
	}

	private static byte[] joined(byte[] first, byte[] next) {
		ByteArrayOutputStream both = new ByteArrayOutputStream();
		both.writeBytes(first);
		both.write('\n');
		both.writeBytes(next);
		return both.toByteArray();
	}

	private void write(Path jar, Manifest manifest, Predicate<String> names) throws IOException {
		try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(jar)); ZipOutputStream out = new ZipOutputStream(file)) {
			ByteArrayOutputStream text = new ByteArrayOutputStream();
			manifest.write(text);
			put(out, JarFile.MANIFEST_NAME, text.toByteArray());
			for (Map.Entry<String, byte[]> entry : files.entrySet()) {
				if (names.test(entry.getKey())) {
					boolean rewrite = entry.getKey().endsWith(CLASS);
					put(out, entry.getKey(), rewrite ? quicker(entry.getValue()) : entry.getValue());
				}
			}
		}
	}

	private byte[] quicker(byte[] content) {
		int version = (content[6] & 0xff) << 8 | content[7] & 0xff;
		if (version >= Opcodes.V1_6) {
			return content;
		}
		ClassWriter writer = writer();
		new ClassReader(content).accept(new ClassVisitor(Opcodes.ASM9, writer) {
			@Override
			public void visit(int old, int access, String name, String signature, String parent, String[] interfaces) {
				super.visit(Opcodes.V1_8, access, name, signature, parent, interfaces);
			}

			@Override
			public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
				MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
				return new JSRInlinerAdapter(next, access, name, type, signature, thrown);
			}
		}, ClassReader.SKIP_FRAMES);
		return writer.toByteArray();
	}

	/** One that makes stack maps. */
	private ClassWriter writer() {
		return new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
			@Override
			protected String getCommonSuperClass(String one, String other) {
				return commonSuperClass(one, other);
			}
		};
	}

	private String commonSuperClass(String one, String other) {
		List<String> supers = superClasses(other);
		return superClasses(one).stream().filter(supers::contains).findFirst().orElse(OBJECT);
	}

	/** The class itself and those it inherits from; an interface, like a class that is nowhere, is an Object to the verifier. */
	private List<String> superClasses(String name) {
		List<String> supers = new ArrayList<>();
		for (String at = name; at != null; at = superClass(at)) {
			supers.add(at);
		}
		return supers;
	}

	private String superClass(String name) {
		byte[] content = files.get(name + CLASS);
		if (content != null) {
			ClassReader reader = new ClassReader(content);
			return (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0 ? OBJECT : reader.getSuperName();
		}
		try {
			Class<?> platform = Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()).getSuperclass();
			return platform == null ? null : platform.getName().replace('.', '/');
		} catch (ClassNotFoundException e) {
			return name.equals(OBJECT) ? null : OBJECT;
		}
	}

	private static void put(ZipOutputStream out, String name, byte[] content) throws IOException {
		CRC32 sum = new CRC32();
		sum.update(content);
		ZipEntry entry = new ZipEntry(name);
		entry.setMethod(ZipEntry.STORED);
		entry.setSize(content.length);
		entry.setCrc(sum.getValue());
		entry.setTime(TIME);
		out.putNextEntry(entry);
		out.write(content);
		out.closeEntry();
	}
}
