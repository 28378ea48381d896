import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** Lets {@link RecordedInjector} set a class's injected fields directly: reflection builds a method handle for each, which costs 8 % of a run. */
final class FieldSetters {
	static final String INJECTABLE = Type.getInternalName(RecordedInjector.Injectable.class);
	private static final Method SET = Method.getMethod("boolean setInjectedField(String, String, Object)");

	private FieldSetters() {
	}

	static List<FieldNode> injected(ClassNode type) {
		return type.fields.stream().filter(f -> (f.access & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL)) == 0 && f.visibleAnnotations != null)
				.filter(f -> f.visibleAnnotations.stream().anyMatch(FieldSetters::isGuices)).toList();
	}

	/** @param inherits whether a superclass has injected fields too */
	static void add(ClassNode type, boolean inherits) {
		type.interfaces.add(INJECTABLE);
		GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, SET, null, null, type);
		Label inherited = unlessEqual(code, 0, type.name.replace('/', '.'));
		for (FieldNode field : injected(type)) {
			Label next = unlessEqual(code, 1, field.name);
			code.loadThis();
			code.loadArg(2);
			code.unbox(Type.getType(field.desc));
			code.visitFieldInsn(Opcodes.PUTFIELD, type.name, field.name, field.desc);
			code.push(true);
			code.returnValue();
			code.mark(next);
		}
		code.mark(inherited);
		if (inherits) {
			code.loadThis();
			code.loadArgs();
			code.visitMethodInsn(Opcodes.INVOKESPECIAL, type.superName, SET.getName(), SET.getDescriptor(), false);
		} else {
			code.push(false);
		}
		code.returnValue();
		code.endMethod();
		// Xtext reads these while it looks for its own, and each kind costs a proxy class.
		type.methods.stream().filter(m -> m.visibleAnnotations != null).forEach(m -> m.visibleAnnotations.removeIf(FieldSetters::isGuices));
	}

	private static boolean isGuices(AnnotationNode annotation) {
		return annotation.desc.contains("/inject/");
	}

	private static Label unlessEqual(GeneratorAdapter code, int argument, String text) {
		Label other = code.newLabel();
		code.loadArg(argument);
		code.push(text);
		code.invokeVirtual(Type.getType(String.class), Method.getMethod("boolean equals(Object)"));
		code.ifZCmp(GeneratorAdapter.EQ, other);
		return other;
	}
}
