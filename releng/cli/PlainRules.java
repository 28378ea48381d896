import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes the classes of rules implement {@code DirectRules}, with the answers that {@code ReflectedRules} would find in
 * their annotations. Reading those at run time spins classes, and takes a tenth of a command's processor time.
 */
final class PlainRules {

	private static final String DIRECT = "org/clusterwright/dsl/validation/DirectRules";
	private static final String COMPOSED = DIRECT + "$Composed";
	private static final Type LISTING = Type.getObjectType(DIRECT + "$Listing");
	private static final String FOR_STACK = "Lorg/clusterwright/dsl/validation/ForStack;";
	private static final String CHECK = "Lorg/eclipse/xtext/validation/Check;";
	private static final String COMPOSED_CHECKS = "Lorg/eclipse/xtext/validation/ComposedChecks;";
	private static final Type STACK = Type.getObjectType("org/clusterwright/model/catalog/StackName");
	private static final Type FAMILY = Type.getObjectType("org/clusterwright/model/catalog/StackFamily");

	private final Map<String, ClassNode> classes;

	private PlainRules(Map<String, ClassNode> classes) {
		this.classes = classes;
	}

	/** Changes these classes, by their names. */
	static void add(Map<String, ClassNode> classes) {
		PlainRules rules = new PlainRules(classes);
		for (ClassNode type : classes.values()) {
			if (annotation(type.visibleAnnotations, COMPOSED_CHECKS).isPresent()
					&& !type.interfaces.contains(COMPOSED)) {
				rules.compose(type);
			}
		}
	}

	private void compose(ClassNode validator) {
		Set<ClassNode> parts = new LinkedHashSet<>();
		collect(validator, parts);
		validator.interfaces.add(COMPOSED);
		GeneratorAdapter code = method(validator, new Method("listRules", Type.VOID_TYPE, new Type[] { LISTING }));
		Method add = new Method("add", "(Ljava/lang/Class;[" + STACK + "[" + FAMILY + ")V");
		for (ClassNode part : parts) {
			code.loadArg(0);
			code.push(Type.getObjectType(part.name));
			pushConstants(code, STACK, values(part, FOR_STACK, "value"));
			pushConstants(code, FAMILY, values(part, FOR_STACK, "family"));
			code.invokeInterface(LISTING, add);
			makeDirect(part);
		}
		code.returnValue();
	}

	private void collect(ClassNode rules, Set<ClassNode> parts) {
		if (!parts.add(rules)) {
			return;
		}
		for (ClassNode type = rules; type != null; type = classes.get(type.superName)) {
			for (Object part : values(type, COMPOSED_CHECKS, "validators")) {
				collect(classes.get(((Type) part).getInternalName()), parts);
			}
		}
	}

	private void makeDirect(ClassNode type) {
		for (ClassNode parent = classes.get(type.superName); parent != null; parent = classes.get(parent.superName)) {
			if (!rules(parent).isEmpty()) {
				throw new IllegalStateException(type.name + " inherits rules; move them out of " + parent.name);
			}
		}
		if (!type.interfaces.contains(DIRECT)) {
			type.interfaces.add(DIRECT);
			addTypes(type, rules(type));
			addCalls(type, rules(type));
		}
	}

	private static List<MethodNode> rules(ClassNode type) {
		List<MethodNode> rules = new ArrayList<>();
		for (MethodNode method : type.methods) {
			if (Type.getArgumentCount(method.desc) == 1 && annotation(method.visibleAnnotations, CHECK).isPresent()) {
				rules.add(method);
			}
		}
		rules.sort(Comparator.comparing(rule -> rule.name + " " + judged(rule).getClassName()));
		return rules;
	}

	private static Type judged(MethodNode rule) {
		return Type.getArgumentTypes(rule.desc)[0];
	}

	private static void addTypes(ClassNode type, List<MethodNode> rules) {
		GeneratorAdapter code = method(type, Method.getMethod("Class[] judgedTypes()"));
		code.push(rules.size());
		code.newArray(Type.getType(Class.class));
		for (int i = 0; i < rules.size(); i++) {
			code.dup();
			code.push(i);
			code.push(judged(rules.get(i)));
			code.arrayStore(Type.getType(Class.class));
		}
		code.returnValue();
	}

	private static void addCalls(ClassNode type, List<MethodNode> rules) {
		GeneratorAdapter code = method(type, Method.getMethod("void runRule(int, org.eclipse.emf.ecore.EObject)"));
		for (int i = 0; i < rules.size(); i++) {
			Label next = new Label();
			code.loadArg(0);
			code.push(i);
			code.ifICmp(GeneratorAdapter.NE, next);
			code.loadThis();
			code.loadArg(1);
			code.checkCast(judged(rules.get(i)));
			code.invokeVirtual(Type.getObjectType(type.name), new Method(rules.get(i).name, rules.get(i).desc));
			code.returnValue();
			code.mark(next);
			code.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
		}
		code.throwException(Type.getType(IllegalArgumentException.class), "there is no such rule");
	}

	/** ASM gives an enum constant as its type and its name. */
	private static void pushConstants(GeneratorAdapter code, Type type, List<?> constants) {
		code.push(constants.size());
		code.newArray(type);
		for (int i = 0; i < constants.size(); i++) {
			code.dup();
			code.push(i);
			code.getStatic(type, ((String[]) constants.get(i))[1], type);
			code.arrayStore(type);
		}
	}

	private static GeneratorAdapter method(ClassNode type, Method method) {
		return new GeneratorAdapter(Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, method, null, null, type);
	}

	/** The array that an annotation of the class has under this name; empty if either is missing. */
	private static List<?> values(ClassNode type, String annotation, String name) {
		List<Object> pairs = annotation(type.visibleAnnotations, annotation).map(found -> found.values)
				.orElse(List.of());
		int at = pairs.indexOf(name);
		return at < 0 ? List.of() : (List<?>) pairs.get(at + 1);
	}

	private static Optional<AnnotationNode> annotation(List<AnnotationNode> all, String descriptor) {
		return all == null ? Optional.empty() : all.stream().filter(one -> one.desc.equals(descriptor)).findFirst();
	}
}
