import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * Removes work that libraries repeat at every start: Guice resolving bindings, EMF formatting dates, which no design
 * has, and searches for what is not there.
 */
final class QuickStart {
	private static final String CLASS = ".class";
	private static final String INJECTOR = "RecordedInjector";
	private static final String FACTORY = "org/eclipse/emf/ecore/impl/EFactoryImpl";
	private static final String READER = "org/eclipse/emf/ecore/resource/impl/URIHandlerImpl";
	private static final String PLUGIN = "org/eclipse/emf/common/EMFPlugin";
	private static final String POOLS = "org/eclipse/emf/common/util/CommonUtil";
	private static final String REGISTRY = "org/eclipse/emf/ecore/impl/EPackageRegistryImpl";
	private static final String LOGGERS = "org/apache/log4j/LogManager";
	private static final int PLACES = 10;
	private static final String DATE_FORMAT = "java/text/DateFormat";

	private final Map<String, byte[]> files;
	private final Flatten jar;
	private int changes;

	QuickStart(Map<String, byte[]> files, Flatten jar) {
		this.files = files;
		this.jar = jar;
	}

	/** Changes the classes in the map, by their names. */
	void prepare() throws IOException, ReflectiveOperationException {
		List<String> language = files.keySet().stream().filter(n -> n.matches("org/(eclipse/xtext|clusterwright/dsl)/.*\\.class")).map(QuickStart::typeOf).toList();
		files.put(RecordedInjector.TABLE, new Bindings().record(language).getBytes(StandardCharsets.ISO_8859_1));
		for (String name : List.of(INJECTOR, FieldSetters.INJECTABLE)) {
			try (InputStream in = QuickStart.class.getResourceAsStream(name + CLASS)) {
				files.put(name + CLASS, in.readAllBytes());
			}
		}
		addSetters(language.stream().filter(name -> !name.startsWith("org.clusterwright.")).toList());
		change(FACTORY, (method, next) -> method.equals("<clinit>") ? withoutFormats(next) : next);
		change(READER, (method, next) -> method.equals("createInputStream") ? withoutDate(next) : next);
		change(PLUGIN, (method, next) -> method.equals("<clinit>") ? outsideEclipse(next) : next);
		change(POOLS, (method, next) -> method.equals("<clinit>") ? answeringNull("invoke", next) : next);
		change(REGISTRY, (method, next) -> method.equals("createGlobalRegistry") ? answeringNull("invoke", next) : next);
		change(LOGGERS, (method, next) -> method.equals("<clinit>") ? silent(answeringNull("getResource", next)) : next);
		if (changes != PLACES) {
			throw new IllegalStateException("a library has changed: " + changes + " of " + PLACES + " places found");
		}
	}

	private void addSetters(List<String> classes) {
		Map<String, ClassNode> injected = new HashMap<>();
		for (String name : classes) {
			ClassNode type = new ClassNode();
			new ClassReader(files.get(name.replace('.', '/') + CLASS)).accept(type, ClassReader.SKIP_FRAMES);
			if (!FieldSetters.injected(type).isEmpty()) {
				injected.put(type.name, type);
			}
		}
		for (ClassNode type : injected.values()) {
			FieldSetters.add(type, jar.superClasses(type.superName).stream().anyMatch(injected::containsKey));
			ClassWriter writer = jar.writer();
			type.accept(writer);
			files.put(type.name + CLASS, writer.toByteArray());
		}
	}

	private static String typeOf(String file) {
		return file.substring(0, file.length() - CLASS.length()).replace('/', '.');
	}

	private interface Change {
		MethodVisitor of(String method, MethodVisitor next);
	}

	private void change(String type, Change change) {
		byte[] content = files.get(type + CLASS);
		if (content == null) {
			throw new IllegalStateException("there is no class " + type);
		}
		ClassWriter writer = jar.writer();
		new ClassReader(content).accept(new ClassVisitor(Opcodes.ASM9, writer) {
			@Override
			public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
				return change.of(name, super.visitMethod(access, name, descriptor, signature, exceptions));
			}
		}, ClassReader.SKIP_FRAMES);
		files.put(type + CLASS, writer.toByteArray());
	}

	/** The initializer only sets flags for OSGi and Eclipse, which stay false. */
	private MethodVisitor outsideEclipse(MethodVisitor next) {
		next.visitCode();
		next.visitInsn(Opcodes.RETURN);
		next.visitMaxs(0, 0);
		next.visitEnd();
		changes++;
		return null;
	}

	/** For EMF's question about a security manager, and log4j's about its configuration files. */
	private MethodVisitor answeringNull(String called, MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {
			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				if (!name.equals(called)) {
					super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
					return;
				}
				for (int i = Type.getArgumentCount(descriptor) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1); i > 0; i--) {
					super.visitInsn(Opcodes.POP);
				}
				super.visitInsn(Opcodes.ACONST_NULL);
				changes++;
			}
		};
	}

	/** The root logger starts as Flatten's log4j.properties would leave it. */
	private MethodVisitor silent(MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {
			@Override
			public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
				changes += name.equals("DEBUG") ? 1 : 0;
				super.visitFieldInsn(opcode, owner, name.equals("DEBUG") ? "OFF" : name, descriptor);
			}
		};
	}

	/** The formats are the last that the class makes: an empty array of them ends it. */
	private MethodVisitor withoutFormats(MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {
			@Override
			public void visitTypeInsn(int opcode, String type) {
				if (mv != null && opcode == Opcodes.ANEWARRAY && type.equals(DATE_FORMAT)) {
					super.visitInsn(Opcodes.POP);
					super.visitInsn(Opcodes.ICONST_0);
					super.visitTypeInsn(opcode, type);
					super.visitFieldInsn(Opcodes.PUTSTATIC, FACTORY, "EDATE_FORMATS", "[L" + DATE_FORMAT + ";");
					super.visitInsn(Opcodes.RETURN);
					super.visitMaxs(0, 0);
					super.visitEnd();
					mv = null;
					changes++;
				} else {
					super.visitTypeInsn(opcode, type);
				}
			}
		};
	}

	/** The date of a file in a jar goes through text and back. 0 is what a connection says that does not know it. */
	private MethodVisitor withoutDate(MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {
			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				if (name.equals("getLastModified")) {
					super.visitInsn(Opcodes.POP);
					super.visitInsn(Opcodes.LCONST_0);
					changes++;
				} else {
					super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
				}
			}
		};
	}
}
