import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces lambdas with ordinary classes. Until the optimizing compiler has reached a method, the JVM creates each of
 * its lambdas through a native call. It also needs a class for each, where this needs one for all lambdas of a class
 * that have the same interface.
 */
final class PlainLambdas {
	private static final String FACTORY = "java/lang/invoke/LambdaMetafactory";
	private static final Set<String> ROOTS = Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum");

	private PlainLambdas() {
	}

	/** Changes these classes, which must include their nest hosts, and returns the classes that they now need. */
	static List<ClassNode> replace(Map<String, ClassNode> classes) {
		List<ClassNode> added = new ArrayList<>();
		Set<String> inheriting = classes.values().stream().filter(type -> !ROOTS.contains(type.superName))
				.map(PlainLambdas::nestHost).collect(Collectors.toSet());
		for (ClassNode owner : classes.values()) {
			ClassNode host = classes.get(nestHost(owner));
			for (LambdaClass lambdas : replaceIn(owner, inheriting.contains(host.name))) {
				// As a member of the nest, it may call the private methods that hold the bodies.
				ClassNode made = lambdas.toClass(host.name);
				host.visitNestMember(made.name);
				added.add(made);
			}
		}
		return added;
	}

	private static String nestHost(ClassNode type) {
		return type.nestHostClass == null ? type.name : type.nestHostClass;
	}

	private static List<LambdaClass> replaceIn(ClassNode owner, boolean inherits) {
		Map<String, LambdaClass> byInterface = new LinkedHashMap<>();
		for (MethodNode method : owner.methods) {
			for (AbstractInsnNode instruction : method.instructions.toArray()) {
				if (instruction instanceof InvokeDynamicInsnNode site && canReplace(site, owner, inherits)) {
					String name = owner.name + "$$Lambdas" + byInterface.size();
					LambdaClass lambdas = byInterface.computeIfAbsent(LambdaClass.kind(site),
							kind -> new LambdaClass(name, owner.version));
					method.instructions.set(site, lambdas.add(site));
				}
			}
		}
		return List.copyOf(byInterface.values());
	}

	/** Not a serializable lambda, nor a reference to what may be protected, which only a subclass can call. */
	private static boolean canReplace(InvokeDynamicInsnNode site, ClassNode owner, boolean inherits) {
		if (!site.bsm.getOwner().equals(FACTORY) || !site.bsm.getName().equals("metafactory")) {
			return false;
		}
		Handle body = (Handle) site.bsmArgs[1];
		boolean isOwn = body.getOwner().equals(owner.name) && owner.methods.stream()
				.anyMatch(method -> method.name.equals(body.getName()) && method.desc.equals(body.getDesc()));
		return isOwn || !inherits && body.getTag() != Opcodes.H_INVOKESPECIAL;
	}
}
