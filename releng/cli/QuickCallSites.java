import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes our classes call {@link QuickCalls}. */
final class QuickCallSites extends ClassVisitor {

	private static final Set<String> OWNERS = Set.of("java/util/Comparator", "java/lang/Class",
			"java/lang/ClassLoader", "java/lang/String");
	private static final Set<String> OFFERED = Stream.of(QuickCalls.class.getDeclaredMethods())
			.filter(method -> Modifier.isPublic(method.getModifiers()))
			.map(method -> method.getName() + Type.getMethodDescriptor(method)).collect(Collectors.toSet());

	private QuickCallSites(ClassVisitor next) {
		super(Opcodes.ASM9, next);
	}

	/** Changes the files in the map, by their paths. */
	static void redirect(Map<String, byte[]> files) {
		files.replaceAll((name, content) -> {
			if (!name.startsWith(QuickCalls.OWN) || !name.endsWith(".class")) {
				return content;
			}
			ClassWriter writer = new ClassWriter(0);
			new ClassReader(content).accept(new QuickCallSites(writer), 0);
			return writer.toByteArray();
		});
	}

	@Override
	public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] exceptions) {
		return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, method, type, signature, exceptions)) {
			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
				String plain = opcode == Opcodes.INVOKESTATIC ? descriptor
						: "(L" + owner + ";" + descriptor.substring(1);
				if (OWNERS.contains(owner) && OFFERED.contains(name + plain)) {
					super.visitMethodInsn(Opcodes.INVOKESTATIC, "QuickCalls", name, plain, false);
				} else {
					super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
				}
			}
		};
	}
}
