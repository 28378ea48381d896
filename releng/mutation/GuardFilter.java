import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.bytecode.analysis.MethodTree;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.plugin.Feature;

/** Keeps the mutants that may remove a guard, as releng/README.md defines them. */
public final class GuardFilter implements MutationInterceptorFactory, MutationInterceptor {
	/** Methods that only make words. Neither they nor the calls to them are mutated. */
	private static final Set<String> WORDS = Set.of("about", "aboutReplicas", "advice", "afterTakeover", "causes",
			"currency", "describe", "endByHand", "estimate", "goesOn", "isSupport", "log", "nameClones",
			"nameServices", "noticed",
			"progress", "reboots", "share", "text", "warn", "warnOfData", "warnOfLoss", "warnOfUnreadFiles",
			"StepBuilder.note", "Draft.note");
	/** Likewise those that keep the forecast, write out a CIB, or find out after a push what has not started. */
	private static final Set<String> BOOKKEEPING = Set.of("PredictedCluster.note", "StartNodes.forecastReturn",
			"Standby.withoutTransient", "CibPush.file", "CibPush.idle", "CibPush.awaitsPromotion");
	private static final String JOB_GUARDS = "(refuse|require|check|await).*|add.*Check|forEach";

	private ClassTree tree;

	@Override
	public Collection<MutationDetails> intercept(Collection<MutationDetails> mutants, Mutater mutater) {
		return mutants.stream().filter(this::mayRemoveGuard).toList();
	}

	private boolean mayRemoveGuard(MutationDetails mutant) {
		if (isLeftOut(tree.rawNode().name, mutant.getMethod().replaceAll("^lambda\\$|\\$\\d+$", ""))) {
			return false;
		}
		MethodTree method = tree.method(mutant.getId().getLocation()).orElseThrow();
		AbstractInsnNode at = method.instructions().get(mutant.getInstructionIndex());
		String mutator = mutant.getMutator();
		boolean isJudge = !isIn("job") && (!isIn("act") || method.rawNode().desc.matches(".*\\)(Z|.*/Optional;)"));
		if (at instanceof JumpInsnNode jump) {
			return isJudge || avoidsEffect(method.instructions(), jump, mutator.endsWith("_ELSE"));
		}
		if (at instanceof MethodInsnNode call) {
			// A call in a chain has to give way to its receiver. Null would fail for the wrong reason.
			boolean isChained = call.desc.endsWith(")L" + call.owner + ";");
			return mutator.equals("EMPTY_GUARD") || isChained == mutator.contains("NakedReceiver")
					&& !isMutatedWithin(call) && (isEffect(call) || !isIn("job") && call.name.equals("filter"));
		}
		return isJudge && !method.rawNode().desc.endsWith("/String;");
	}

	private boolean isIn(String folder) {
		return tree.rawNode().name.contains("/" + folder + "/");
	}

	private static boolean isLeftOut(String owner, String method) {
		String qualified = owner.replaceFirst(".*/", "") + "." + method;
		return WORDS.contains(method) || WORDS.contains(qualified) || BOOKKEEPING.contains(qualified)
				|| owner.endsWith("/MoveRevertReport");
	}

	/** A lambda has mutants of its own, unlike a method reference. */
	private static boolean isMutatedWithin(MethodInsnNode call) {
		AbstractInsnNode argument = call.getPrevious();
		while (argument != null && argument.getOpcode() < 0) {
			argument = argument.getPrevious();
		}
		return call.name.matches("filter|forEach|ifPresent") && argument instanceof InvokeDynamicInsnNode made
				&& made.bsmArgs[1].toString().contains("lambda$");
	}

	private boolean isEffect(AbstractInsnNode at) {
		if (!(at instanceof MethodInsnNode call)) {
			return at.getOpcode() == Opcodes.ATHROW;
		}
		return !isLeftOut(call.owner, call.name) && !call.name.matches("<init>|requireNonNull")
				&& (!isIn("job") || call.name.matches(JOB_GUARDS)) && (call.desc.endsWith(")V")
						|| call.owner.endsWith("/StepBuilder") || call.getNext().getOpcode() == Opcodes.POP);
	}

	/** Whether the forced branch leads to some effect, or to a value of a flag, less often than the other one. */
	private boolean avoidsEffect(List<AbstractInsnNode> code, JumpInsnNode jump, boolean isTaken) {
		int forced = code.indexOf(isTaken ? jump.label : jump.getNext());
		int other = code.indexOf(isTaken ? jump.getNext() : jump.label);
		return code.stream().filter(at -> isEffect(at) || !isIn("job") && isFlag(at)).map(at -> chances(code, at))
				.anyMatch(chances -> chances[forced] < chances[other]);
	}

	/** javac turns a condition into a value with "ICONST_1, GOTO end, ICONST_0, end". */
	private static boolean isFlag(AbstractInsnNode at) {
		return at.getOpcode() == Opcodes.ICONST_1 && at.getNext().getOpcode() == Opcodes.GOTO
				|| at.getOpcode() == Opcodes.ICONST_0 && at.getNext().getType() == AbstractInsnNode.LABEL;
	}

	/** For each instruction, the chance of reaching the goal if each branch is a coin toss and no loop repeats. */
	private static double[] chances(List<AbstractInsnNode> code, AbstractInsnNode goal) {
		double[] chances = new double[code.size()];
		chances[code.indexOf(goal)] = 1;
		for (int i = code.indexOf(goal) - 1; i >= 0; i--) {
			int opcode = code.get(i).getOpcode();
			if (code.get(i) instanceof JumpInsnNode jump && code.indexOf(jump.label) > i) {
				double taken = chances[code.indexOf(jump.label)];
				chances[i] = opcode == Opcodes.GOTO ? taken : (taken + chances[i + 1]) / 2;
			} else if (opcode != Opcodes.ATHROW && (opcode < Opcodes.IRETURN || opcode > Opcodes.RETURN)) {
				chances[i] = chances[i + 1];
			}
		}
		return chances;
	}

	@Override
	public void begin(ClassTree next) {
		tree = next;
	}

	@Override
	public void end() {
		tree = null;
	}

	@Override
	public InterceptorType type() {
		return InterceptorType.FILTER;
	}

	@Override
	public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
		return this;
	}

	@Override
	public Feature provides() {
		return Feature.named("guards").withOnByDefault(true);
	}

	@Override
	public String description() {
		return "Only mutants that may remove a guard";
	}
}
