package org.clusterwright.formats.setup;

import java.util.List;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.text.ShellQuote;

/** A step script for each build step that has commands. It does nothing where the step is done. */
public final class BuildScripts implements NativeFormat {
	private static final String UNLESS_DONE = """
			status=0
			is_done > /dev/null || status=$?
			[ "$status" != 0 ] || { say "This is done already."; exit 0; }
			[ "$status" = 1 ] || die "cannot tell whether this is done; nothing was changed"
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Origin fixed = new Origin.Default(cluster.design(), "the build steps of the stack");
		return BuildSteps.of(cluster).all().stream().filter(step -> !step.commands().isEmpty())
				.map(step -> script(cluster, step, fixed)).toList();
	}

	private static NativeFile script(EffectiveCluster cluster, BuildStep step, Origin fixed) {
		StepScript script = StepScript.beforeRenaming(step.nodes(), fixed, List.of("From \"" + step.section()
				+ "\" in the runbook." + step.onlyWith().map(systems -> " Only with " + systems + ".").orElse("")));
		if (step.id().equals(PackageStep.ID)) {
			script.out().put(fixed, PackageStep.body(cluster, step));
			return script.finish(step.script());
		}
		script.line("cd \"$(dirname \"$0\")/..\"");
		if (step.phase() == BuildStep.Phase.REPOSITORIES && step.handling() == Handling.RUN) {
			script.line("[ ! -f SHA256SUMS ] || sh verify.sh --bundle > /dev/null || die 'nothing was changed'");
		}
		boolean isTested = step.handling() == Handling.RUN && !step.test().isEmpty();
		if (isTested) {
			script.out().put(fixed, "# shellcheck disable=SC2234,SC2235 # A test may exit.\nis_done() (\n"
					+ step.test() + "\n)\n" + UNLESS_DONE);
		}
		String advice = ShellQuote.single("see \"" + step.section() + "\" in the runbook, and try again");
		// The shell's own -e ignores a failure before "&&".
		step.commands().forEach(command -> script.line("{ " + command + "; } || die " + advice));
		if (isTested) {
			script.line("is_done || die 'the commands have not had their effect;' " + advice);
		}
		return script.finish(step.script());
	}
}
