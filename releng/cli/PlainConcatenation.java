import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Joins strings with a StringBuilder, whose code is compiled early, instead of a method handle for each place. */
final class PlainConcatenation {
	private static final String BUILDER = "java/lang/StringBuilder";
	/** In a recipe of {@code StringConcatFactory}, the place of an argument. */
	private static final String ARGUMENT = "\1";

	private PlainConcatenation() {
	}

	static void replace(ClassNode type) {
		for (MethodNode method : type.methods) {
			for (AbstractInsnNode instruction : method.instructions.toArray()) {
				// A recipe has further constants only if its text holds one of the marks.
				if (instruction instanceof InvokeDynamicInsnNode site && site.bsmArgs.length == 1
						&& site.bsm.getName().equals("makeConcatWithConstants")) {
					method.instructions.insert(site, joining(site, method.maxLocals));
					method.instructions.remove(site);
				}
			}
		}
	}

	private static InsnList joining(InvokeDynamicInsnNode site, int firstFree) {
		Type[] arguments = Type.getArgumentTypes(site.desc);
		InsnList code = new InsnList();
		int[] slots = new int[arguments.length];
		int free = firstFree;
		for (int i = arguments.length - 1; i >= 0; i--) {
			slots[i] = free;
			free += arguments[i].getSize();
			code.add(new VarInsnNode(arguments[i].getOpcode(Opcodes.ISTORE), slots[i]));
		}
		code.add(new TypeInsnNode(Opcodes.NEW, BUILDER));
		code.add(new InsnNode(Opcodes.DUP));
		code.add(new MethodInsnNode(Opcodes.INVOKESPECIAL, BUILDER, "<init>", "()V"));
		String[] texts = ((String) site.bsmArgs[0]).split(ARGUMENT, -1);
		for (int i = 0; i < texts.length; i++) {
			if (!texts[i].isEmpty()) {
				code.add(new LdcInsnNode(texts[i]));
				code.add(append(Type.getType(String.class)));
			}
			if (i < arguments.length) {
				code.add(new VarInsnNode(arguments[i].getOpcode(Opcodes.ILOAD), slots[i]));
				code.add(append(arguments[i]));
			}
		}
		code.add(new MethodInsnNode(Opcodes.INVOKEVIRTUAL, BUILDER, "toString", "()Ljava/lang/String;"));
		return code;
	}

	private static MethodInsnNode append(Type type) {
		Type parameter = switch (type.getSort()) {
			case Type.BYTE, Type.SHORT -> Type.INT_TYPE;
			case Type.ARRAY, Type.OBJECT -> type.equals(Type.getType(String.class)) ? type : Type.getType(Object.class);
			default -> type;
		};
		return new MethodInsnNode(Opcodes.INVOKEVIRTUAL, BUILDER, "append", "(" + parameter + ")L" + BUILDER + ";");
	}
}
