package org.clusterwright.formats.cib;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.SecretLines;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibSchema;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.text.DataLines;

/** The step that fills the secrets into cib.xml and hands it to Pacemaker. */
final class LoadStep {
	private LoadStep() {
	}

	static NativeFile of(EffectiveCluster cluster) {
		Origin fixed = new Origin.Default(cluster.design(), "cibadmin(8)");
		StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed, List.of(
				"Loads cib.xml into the running cluster. Run it on one node only.",
				"With \"fencing\" it loads only what needs no storage: the properties, fencing and the lock manager.",
				"With \"--replace\" it changes a cluster that has resources already. It keeps what operators and the",
				"cluster have set, shows what will happen, and asks before it interrupts a service.",
				"Add \"--dry-run\" to only show that, or \"--yes\" not to be asked.",
				"It prompts for the secrets, or reads lines of name=value from standard input. With \"--replace\" the",
				"cluster keeps those that it has, except for \"--new-secret NAME\", which fence devices must accept.",
				"With \"--check\" it only compares the cluster's configuration with the design."), "");
		script.line("cib=" + ShellWords.quote(Cib.PATH.text()));
		script.line("cib_path=" + ShellWords.quote(Cib.PATH.text()));
		script.line("backups=" + ShellWords.quote("/var/lib/clusterwright/" + cluster.name().value()));
		script.line("locking=" + ShellWords.quote(String.join(" ", Locking.resourceIds(cluster))));
		script.line("luns=" + ShellWords.quote(String.join(" ", DataPlaces.lunParameters())));
		script.line("guessed=" + ShellWords.quote(ImportGuess.in(cluster.design()).stream().filter(ImportGuess.OF_STARTS::contains)
				.map(ImportGuess::word).collect(Collectors.joining(", "))));
		script.line("unlisted=" + (cluster.lacks(Unimported.NODE_ATTRIBUTES) ? "1" : "''"));
		script.line("schema=" + CibSchema.neededByAll(CibTree.view(cluster).root()));
		script.out().put(fixed, SecretLines.shell()).put(fixed, Cib.RAISE_SCHEMA);
		script.line("# shellcheck disable=SC2016 # an awk program");
		CibOwnership ownership = CibTree.ownership(cluster);
		String merge = "BEGIN {\n\tPASSWORD_NAMES = \"" + Secrets.PASSWORD_NAMES + "\"\n\tHARMLESS_NAMES = \""
				+ Secrets.HARMLESS_NAMES + "\"\n" + pattern("CLUSTERS_NAMES", ownership.clustersNames())
				+ pattern("PRESUMED_NAMES", ownership.presumedNames()) + pattern("OPTIONS", CibOwnership.options())
				+ "\tIS_IMPORTED = " + (CibStatements.addsDefaults(cluster.design()) ? 0 : 1) + "\n}\n"
				+ DataLines.text(LoadStep.class, "merge-cib.awk") + DataLines.text(LoadStep.class, "earlier-design.awk") + DataLines.text(LoadStep.class, "cib-secrets.awk")
				+ DataLines.text(LoadStep.class, "compare-cib.awk");
		script.out().put(fixed, "merge='\n" + merge + "'\n").put(fixed, DataLines.text(LoadStep.class, "moved-paths.sh"))
				.put(fixed, DataLines.text(LoadStep.class, "ask-devices.sh")).put(fixed, DataLines.text(LoadStep.class, "load-cib.sh"));
		return script.finish(Procedure.LOAD_CIB);
	}

	/** The names have no quotes or backslashes. Without any, it matches only a space. */
	private static String pattern(String variable, List<String> names) {
		String any = names.isEmpty() ? " " : String.join("|", names).replaceAll("[.+]", "[$0]").replace("*", ".*");
		return "\t" + variable + " = \"^(" + any + ")$\"\n";
	}
}
