import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** One class for several lambdas of one interface. An instance holds its lambda's number and what that captured. */
final class LambdaClass {
	private static final Type OBJECT = Type.getType(Object.class);
	private static final Method CONSTRUCTOR = Method.getMethod("void <init>(int)");
	private static final String NUMBER = "number";
	private static final List<Class<?>> BOXES = List.of(Boolean.class, Character.class, Byte.class, Short.class,
			Integer.class, Long.class, Float.class, Double.class);
	private static final String PRIMITIVES = "ZCBSIJFD";

	private final ClassNode made = new ClassNode();
	private final Type self;
	private final int version;
	private final List<InvokeDynamicInsnNode> sites = new ArrayList<>();
	private final Set<String> fields = new HashSet<>();

	LambdaClass(String name, int version) {
		this.self = Type.getObjectType(name);
		this.version = version;
	}

	/** Equal for lambdas that can share a class. */
	static String kind(InvokeDynamicInsnNode site) {
		return Type.getReturnType(site.desc) + site.name + site.bsmArgs[0];
	}

	/** Returns the instruction that replaces the site. */
	AbstractInsnNode add(InvokeDynamicInsnNode site) {
		sites.add(site);
		return new MethodInsnNode(Opcodes.INVOKESTATIC, self.getInternalName(), member(sites.size() - 1),
				factory(site));
	}

	private static String member(int number) {
		return "lambda" + number;
	}

	ClassNode toClass(String nestHost) {
		made.visit(version, Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC | Opcodes.ACC_SUPER, self.getInternalName(), null,
				OBJECT.getInternalName(), new String[] { implemented().getInternalName() });
		made.visitNestHost(nestHost);
		addConstructor();
		for (int number = 0; number < sites.size(); number++) {
			addFactory(number);
		}
		addDispatch();
		return made;
	}

	private Type implemented() {
		return Type.getReturnType(sites.getFirst().desc);
	}

	private static Type[] captured(InvokeDynamicInsnNode site) {
		return Type.getArgumentTypes(site.desc);
	}

	private String factory(InvokeDynamicInsnNode site) {
		return Type.getMethodDescriptor(implemented(), Arrays.stream(captured(site)).map(LambdaClass::erased)
				.toArray(Type[]::new));
	}

	private GeneratorAdapter method(int access, Method method) {
		return new GeneratorAdapter(access, method, null, null, made);
	}

	private void addConstructor() {
		made.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, NUMBER, "I", null, null);
		GeneratorAdapter code = method(Opcodes.ACC_PRIVATE, CONSTRUCTOR);
		code.loadThis();
		code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
		code.loadThis();
		code.loadArg(0);
		code.putField(self, NUMBER, Type.INT_TYPE);
		code.returnValue();
	}

	private void addFactory(int number) {
		Type[] captured = captured(sites.get(number));
		GeneratorAdapter code = method(Opcodes.ACC_STATIC, new Method(member(number), factory(sites.get(number))));
		if (captured.length == 0) {
			share(code, number);
		} else {
			create(code, number);
		}
		for (int i = 0; i < captured.length; i++) {
			code.dup();
			code.loadArg(i);
			code.putField(self, field(i, captured[i]), erased(captured[i]));
		}
		code.returnValue();
	}

	/** A lambda that captures nothing is made once. Not in an initializer, which its interface's could enter again. */
	private void share(GeneratorAdapter code, int number) {
		made.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_VOLATILE, member(number),
				self.getDescriptor(), null, null);
		Label exists = new Label();
		code.getStatic(self, member(number), self);
		code.ifNonNull(exists);
		create(code, number);
		code.putStatic(self, member(number), self);
		mark(code, exists);
		code.getStatic(self, member(number), self);
	}

	/** At every label, the stack is empty and the locals are the arguments. */
	private static void mark(GeneratorAdapter code, Label label) {
		code.mark(label);
		code.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
	}

	private void create(GeneratorAdapter code, int number) {
		code.newInstance(self);
		code.dup();
		code.push(number);
		code.invokeConstructor(self, CONSTRUCTOR);
	}

	private String field(int position, Type type) {
		String name = "captured" + position + erased(type).getDescriptor().charAt(0);
		if (fields.add(name)) {
			made.visitField(Opcodes.ACC_PRIVATE, name, erased(type).getDescriptor(), null, null);
		}
		return name;
	}

	private void addDispatch() {
		Type declared = (Type) sites.getFirst().bsmArgs[0];
		GeneratorAdapter code = method(Opcodes.ACC_PUBLIC, new Method(sites.getFirst().name, declared.getDescriptor()));
		Label[] cases = new Label[sites.size()];
		Arrays.setAll(cases, i -> new Label());
		code.loadThis();
		code.getField(self, NUMBER, Type.INT_TYPE);
		code.visitTableSwitchInsn(0, cases.length - 1, cases[0], cases);
		for (int number = 0; number < cases.length; number++) {
			mark(code, cases[number]);
			call(code, sites.get(number), declared);
		}
	}

	/** Arguments and result are adapted as {@code LambdaMetafactory} documents it. */
	private void call(GeneratorAdapter code, InvokeDynamicInsnNode site, Type declared) {
		Handle body = (Handle) site.bsmArgs[1];
		Type checked = (Type) site.bsmArgs[2];
		Type owner = Type.getObjectType(body.getOwner());
		List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
		boolean constructs = body.getTag() == Opcodes.H_NEWINVOKESPECIAL;
		if (constructs) {
			code.newInstance(owner);
			code.dup();
		} else if (body.getTag() != Opcodes.H_INVOKESTATIC) {
			parameters.addFirst(owner);
		}
		Type[] captured = captured(site);
		for (int i = 0; i < captured.length; i++) {
			code.loadThis();
			code.getField(self, field(i, captured[i]), erased(captured[i]));
			convert(code, erased(captured[i]), captured[i]);
		}
		for (int i = 0; i < declared.getArgumentTypes().length; i++) {
			code.loadArg(i);
			convert(code, declared.getArgumentTypes()[i], checked.getArgumentTypes()[i]);
			convert(code, checked.getArgumentTypes()[i], parameters.get(captured.length + i));
		}
		code.visitMethodInsn(opcode(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
		Type result = constructs ? owner : Type.getReturnType(body.getDesc());
		if (declared.getReturnType().getSort() != Type.VOID) {
			convert(code, result, declared.getReturnType());
		}
		code.returnValue();
	}

	private static int opcode(Handle body) {
		return switch (body.getTag()) {
			case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
			case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
			default -> body.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
		};
	}

	private static void convert(GeneratorAdapter code, Type from, Type to) {
		if (from.equals(to)) {
			return;
		}
		if (isPrimitive(from) && isPrimitive(to)) {
			code.cast(from, to);
		} else if (isPrimitive(from)) {
			code.valueOf(from);
		} else if (isPrimitive(to)) {
			int box = BOXES.stream().map(Type::getType).toList().indexOf(from);
			Type primitive = box < 0 ? to : Type.getType(PRIMITIVES.substring(box, box + 1));
			code.unbox(primitive);
			code.cast(primitive, to);
		} else {
			code.checkCast(to);
		}
	}

	private static boolean isPrimitive(Type type) {
		return type.getSort() < Type.ARRAY;
	}

	private static Type erased(Type type) {
		return isPrimitive(type) ? type : OBJECT;
	}
}
