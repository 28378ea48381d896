package org.clusterwright.dsl.validation;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.eclipse.xtext.validation.Check;

/** Raw texts: that each goes into a file. And what a node will run as root because somebody wrote it into the design, as raw text or as a value. */
public class RawChecks extends DslChecks {
	private static final int SHOWN = 120;
	private static final Pattern BLANKS_AFTER_QUOTES = Pattern.compile("'''\\h+\r?\n");

	@Check
	public void textGoesIntoAFile(Raw raw) {
		if (raw.getPath() == null || raw.getPath().length() > 200 || LineAnchor.isOn(raw) || WholeTexts.isWhole(effective(raw).files(), raw)) {
			return;
		}
		Set<String> paths = effective(raw).files().rawPaths(raw.eContainer());
		if (WholeTexts.ANCHOR.equals(raw.getAnchor()) && (raw.eContainer() instanceof Cluster || raw.eContainer() instanceof Node)) {
			report(Code.OWN_FILE_PATH, raw, DesignPackage.Literals.RAW__PATH, shown(raw.getPath()),
					raw.getPath().startsWith("/usr/lib/ocf/")
							? "an agent's path is /usr/lib/ocf/resource.d/PROVIDER/NAME, with a provider of your own"
							: "use a plain path under /etc, /opt, /var/opt or /usr/local that neither the cluster software nor the system manages");
		} else if (!paths.isEmpty() && !paths.contains(raw.getPath())) {
			report(Code.RAW_WRITTEN_NOWHERE, raw, DesignPackage.Literals.RAW__PATH, raw.getPath(), String.join(", ", nearest(raw.getPath(), paths)),
					ownFileAdvice(raw));
		}
	}

	private String ownFileAdvice(Raw raw) {
		if (!effective(raw).files().canBeWhole(raw.getPath())) {
			return "A design cannot supply this file, so change it on the nodes";
		}
		boolean isInPlace = raw.eContainer() instanceof Cluster || raw.eContainer() instanceof Node;
		return isInPlace && raw.getAnchor() == null ? "For a file of your own, add 'at file'"
				: "A file of your own is 'raw PATH at file', in the cluster or a node";
	}

	/** In double quotes, blanks can be seen. Dropping them unasked would change the files of stored designs. */
	@Check
	public void noBlanksFollowTheOpeningQuotes(Raw raw) {
		if (!WholeTexts.isWhole(effective(raw).files(), raw)) {
			return;
		}
		for (INode text : NodeModelUtils.findNodesForFeature(raw, DesignPackage.Literals.RAW__TEXT)) {
			if (BLANKS_AFTER_QUOTES.matcher(NodeModelUtils.getTokenText(text)).lookingAt()) {
				report(Code.RAW_BLANK_FIRST_LINE, raw, DesignPackage.Literals.RAW__TEXT, shown(raw.getPath()));
			}
		}
	}

	@Check
	public void ownerAndModeFit(Raw raw) {
		Set<String> seen = new HashSet<>();
		for (Setting setting : raw.getSettings()) {
			FileAccess.mistake(setting).or(() -> Optional.of("it is set twice").filter(why -> !seen.add(setting.getKey())))
					.or(() -> Optional.of("only a whole file of your own can have it").filter(why -> !OwnFiles.isOwn(raw)))
					.ifPresent(why -> report(Code.BAD_VALUE, setting, DesignPackage.Literals.SETTING__VALUES, Arg.of("parameter", String.valueOf(setting.getKey())), why));
		}
	}

	@Check
	public void othersCannotReadASecret(Raw raw) {
		RawSecrets.exposure(raw).ifPresent(exposure -> reportOrigin(Code.SECRET_READABLE,
				// What only looks like a secret may be public, if the user says so or the file has to be.
				exposure == RawSecrets.Exposure.UNKNOWN_READER || RawSecrets.isCertain(raw) ? Severity.ERROR : Severity.WARNING,
				new Origin.Set(raw, DesignPackage.Literals.RAW__PATH), shown(raw.getPath()), switch (exposure) {
			case STATED_MODE -> "state a mode without rights for others, as in 'owner root:GROUP mode 0640'";
			case UNKNOWN_READER -> "after 'at file', say who must read it, as in 'owner root:GROUP mode 0640', or 'mode 0600' for the owner alone"
					+ (RawSecrets.isCertain(raw) ? "" : ". If it is no secret, state 'mode 0644'");
			case PUBLIC_FILE -> "this file cannot be private, so put that into a file of your own, with an owner and a mode";
		}));
	}

	/** One path cannot be both a file and a directory, or two files. */
	@Check
	public void wholeFilesDoNotCollide(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (Contents.all(cluster, Raw.class).isEmpty()) {
			return;
		}
		Set<Raw> reported = new HashSet<>();
		List<String> guests = cluster.guests().described().stream().flatMap(g -> Stream.of(cluster.guests().definitions(g.design()).value() + "/" + g.name().value() + ".xml",
				cluster.guests().provision().value() + "/" + g.name().value() + ".sh")).toList();
		for (EffectiveNode node : cluster.nodes()) {
			// A node without raw text of its own has nothing that the first one lacks.
			if (node != cluster.nodes().getFirst() && Statements.all(node.design(), Raw.class).isEmpty()) {
				continue;
			}
			Map<String, Raw> files = WholeTexts.of(cluster, Optional.of(node.design()));
			files.forEach((path, raw) -> Stream.concat(guests.stream(), files.keySet().stream().filter(other -> !other.equals(path)))
					.filter(other -> (other + "/").startsWith(path + "/") || path.startsWith(other + "/")).findFirst().filter(other -> reported.add(raw))
					.ifPresent(other -> report(Code.OWN_FILE_PATH, raw, DesignPackage.Literals.RAW__PATH, shown(path), "it collides with " + shown(other))));
		}
	}

	/** The most similar first: those that take the fewest changed characters to write. */
	private static List<String> nearest(String written, Set<String> paths) {
		return paths.stream().sorted(Comparator.comparingInt((String p) -> Spelling.distance(written, p)).thenComparing(Comparator.naturalOrder())).limit(3).toList();
	}

	@Check
	public void rootRunsIt(Raw raw) {
		effective(raw).files().rootCommand(raw).ifPresent(c -> report(Code.RAW_RUN_BY_ROOT, raw, DesignPackage.Literals.RAW__PATH,
				RawSecrets.holdsLiteral(raw) || RawSecrets.isWithheld(raw) ? "possibly anything in " + shown(raw.getPath()) : command(c)));
	}

	@Check
	public void rootRunsTheValue(Setting setting) {
		value(setting, setting.getKey(), setting.getValues(), DesignPackage.Literals.SETTING__VALUES);
	}

	@Check
	public void rootRunsTheValue(Option option) {
		value(option, option.getKey(), option.getValues(), DesignPackage.Literals.OPTION__VALUES);
	}

	@Check
	public void rootRunsTheTest(Heuristic heuristic) {
		if (heuristic.getProgram() != null) {
			effective(heuristic).files().rootCommand(heuristic, "program", heuristic.getProgram())
					.ifPresent(c -> report(Code.RUN_BY_ROOT, heuristic, DesignPackage.Literals.HEURISTIC__PROGRAM, command(c)));
		}
	}

	private void value(EObject parameter, String key, List<Value> values, EStructuralFeature place) {
		if (key != null && !SetupClause.KEYS.contains(key)) {
			String text = values.size() == 1 ? Settings.text(values.get(0)) : values.stream().map(Settings::text).collect(Collectors.joining(" "));
			effective(parameter).files().rootCommand(parameter.eContainer(), key, text).ifPresent(c -> report(Code.RUN_BY_ROOT, parameter, place,
					key.equals(CheckCommand.KEY) ? shown(CheckCommand.shown(c)) : command(c)));
		}
	}

	private static String command(String command) {
		return shown(PasswordFinder.maskedCommand(command));
	}

	private static String shown(String command) {
		String line = command.replaceAll("\\p{Cntrl}", "?");
		return line.length() <= SHOWN ? line : line.substring(0, SHOWN) + " ...";
	}
}
