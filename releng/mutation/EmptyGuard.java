import org.pitest.mutationtest.engine.gregor.MethodInfo;
import org.pitest.mutationtest.engine.gregor.MethodMutatorFactory;
import org.pitest.mutationtest.engine.gregor.MutationContext;
import org.pitest.reloc.asm.MethodVisitor;
import org.pitest.reloc.asm.Opcodes;

/**
 * Takes the preconditions from a Check, or the way back from an Attempt. PIT's own mutators would put null there, which
 * any case notices.
 */
public final class EmptyGuard implements MethodMutatorFactory {
	@Override
	public MethodVisitor create(MutationContext context, MethodInfo method, MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {
			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
				if (name.equals("<init>") && owner.matches(".*/(Check|RevertibleActions)")
						&& context.shouldMutate(context.registerMutation(EmptyGuard.this, "emptied " + owner))) {
					// The list is the last argument of a Check, and the last but one of an Attempt.
					int reach = owner.endsWith("Check") ? Opcodes.NOP : Opcodes.SWAP;
					next.visitInsn(reach);
					next.visitInsn(Opcodes.POP);
					next.visitMethodInsn(Opcodes.INVOKESTATIC, "java/util/List", "of", "()Ljava/util/List;", true);
					next.visitInsn(reach);
				}
				next.visitMethodInsn(opcode, owner, name, type, isInterface);
			}
		};
	}

	@Override
	public String getGloballyUniqueId() {
		return getName();
	}

	@Override
	public String getName() {
		return "EMPTY_GUARD";
	}
}
