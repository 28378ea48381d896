package org.clusterwright.core.imports;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.TextBytes;
import org.clusterwright.model.text.VisibleText;

/** The configuration files that were handed over beside logs, and what is certainly wrong in them. */
public final class SavedConfiguration {
	/**
	 * Something that keeps the cluster from starting, forming, fencing or running a resource.
	 *
	 * @param message whole sentences in the terms of the files, safe for a terminal
	 * @param file    the name under which the file was given
	 */
	public record Fault(String code, String message, String file) {
		public Fault {
			message = VisibleText.of(message);
		}
	}

	/** Also the files that name the system, without which the rules of its corosync are not known. */
	private static final Pattern USUAL_NAME = Pattern.compile("/(?:hosts|hostname|os-release|debian_version"
			+ "|sysinfo\\.txt|drbd\\.conf|global_common\\.conf|[^/]+\\.(?:res|nmconnection)|ifcfg-[^/]+|interfaces"
			+ "|(?:interfaces\\.d|system-connections)/[^/]+|netplan/[^/]+\\.yaml|sysconfig/network"
			+ "|(?:sysconfig|default)/sbd)$");
	private static final Pattern NOT_CURRENT = Pattern.compile("(?i)/(?:usr/(?:share|lib|lib64|src)|pengine|proc|sys"
			+ "|avahi|ansible|sysconfig/networking)/|/(?:old|backups?|docs?|examples?|samples?|templates?)/[^/]*+$"
			+ "|/(?:pe-(?:input|warn|error)|cib-[0-9]++\\.raw|shadow\\.|readme|\\._)[^/]*+$|~$|\\.(?:md|rst|adoc|html)$"
			+ "|[._-](?:bak|backup|orig|old|save|last|example|sample|template|rpm[a-z]++|dpkg|swp)(?![a-z])[^/]*+$"
			+ "|(?:\\.conf|\\.xml|\\.res|/hosts)[._-][0-9][0-9._-]*+$");
	/** In a machine's own directories, a file under another name is not in use. */
	private static final Pattern ON_MACHINE = Pattern.compile("/(?:etc|var/lib|var/log|sos_commands)/");
	private static final Pattern IN_USE = Pattern.compile(
			"/(?:corosync\\.conf|cluster\\.conf|cib\\.xml|pcs_config|crm_configure_show)$");
	/** A log may quote configuration, but its first line has a time. */
	private static final Pattern LOGGED = Pattern
			.compile("[^<]{0,80}?(?<![0-9a-f]{2}:)\\d\\d:\\d\\d:\\d\\d|\\[ *\\d+\\.\\d+]|-- |\\{|__CURSOR=");
	private static final Pattern COMMENT_OR_PROMPT = Pattern.compile("$|[#$]|\\S++(?: \\S*)?(?<=[#$]) |\\S++ [#$] ");
	private static final Pattern XML_PREAMBLE = Pattern.compile("(?s)\\uFEFF|<\\?xml[^>]*+>?|<!--.*?(?:-->|\\z)");

	private final EffectiveCluster cluster;
	private final List<Fault> faults;
	private final List<Finding> findings;

	private SavedConfiguration(EffectiveCluster cluster, List<Fault> faults, List<Finding> findings) {
		this.findings = findings;
		this.cluster = cluster;
		this.faults = List.copyOf(faults);
	}

	/**
	 * Whether a file belongs in {@link #read}. Import decides that by its content. It loads no language.
	 *
	 * @param name its path, which may lead through an archive
	 * @param head its first 8 KiB
	 */
	public static boolean isOne(String name, String head) {
		String path = "/" + name;
		if (head.isBlank() || head.indexOf(0) >= 0 || NOT_CURRENT.matcher(path).find()) {
			return false;
		} else if (USUAL_NAME.matcher(path).find()) {
			return true;
		} else if (ON_MACHINE.matcher(path).find() && !IN_USE.matcher(path).find()) {
			return false;
		}
		String first = XML_PREAMBLE.matcher(head).replaceAll("").lines().map(String::strip)
				.filter(line -> !COMMENT_OR_PROMPT.matcher(line).lookingAt()).findFirst().orElse("");
		if (IN_USE.matcher(path).find()) {
			return true;
		} else if (LOGGED.matcher(first).lookingAt() && CibText.typicalLines(first, false) == 0) {
			return false;
		}
		return found(Map.of(name, head)).stream().anyMatch(file -> TextSources.isText(file)
				|| NativeFormats.importable().stream().anyMatch(format -> format.recognises(file)));
	}

	/** Imports the files in memory. Absent if no cluster can be made of them. */
	public static Optional<SavedConfiguration> read(Map<String, String> textsByName, ClusterLanguage language) {
		try {
			List<FoundFile> files = found(textsByName);
			CorosyncFaults corosync = new CorosyncFaults(files);
			ImportedDesign imported = new DesignImport(language)
					.read(files.stream().filter(file -> !corosync.hasOtherName(file)).toList(), List.of());
			EffectiveCluster cluster = Stacks.effective(language.parse(imported.text()).root().orElseThrow());
			return Optional.of(new SavedConfiguration(cluster, Stream.concat(corosync.faults(imported),
					new ImportedFaults(imported, cluster).faults()).distinct().toList(), imported.findings()));
		} catch (RuntimeException refused) {
			// The logs are worth reading without the configuration, whatever kept it from being imported.
			return Optional.empty();
		}
	}

	/** Where files were missing, it has defaults. */
	public EffectiveCluster cluster() {
		return cluster;
	}

	/** The nodes that a plain constraint closes to a resource, which the files need not define. */
	public List<String> bans(String resource) {
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.cib().section("constraints").stream())
				.filter(ban -> ban.value("rsc").equals(Optional.of(resource))
						&& Scores.parse(ban.value("score").orElse("")) == -Scores.INFINITY
						&& ban.value("role").orElse("Started").equals("Started"))
				.flatMap(ban -> ban.value("node").stream()).toList();
	}

	/** Those of the imported design. Some may come from the files that are missing. */
	public List<Finding> findings() {
		return findings;
	}

	/** None does not mean that all is well: what depends on a missing file or an unknown version is not judged. */
	public List<Fault> faults() {
		return faults;
	}

	/** A file that is stored elsewhere on a machine whose /etc was given, such as in /root, is not in use. */
	private static List<FoundFile> found(Map<String, String> textsByName) {
		List<FoundFile> files = new ArrayList<>();
		new TreeMap<>(textsByName).forEach((name, text) -> {
			SourceTree.Location place = SourceTree.locate("/" + name);
			byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
			if (bytes.length > LargeCib.WHOLE_BYTES && LargeCib.isCib(bytes)) {
				bytes = LargeCib.withoutStatus(bytes);
			}
			if (SourceTree.whyTooLarge(bytes).isEmpty()) {
				files.add(new FoundFile(name, place.path(), Optional.empty(), TextBytes.of(bytes).lenient(),
						!ON_MACHINE.matcher("/" + name).find(), place.root(), Optional.empty()));
			}
		});
		List<String> elsewhere = files.stream().filter(file -> !file.alone() && file.root().length() > 1)
				.map(FoundFile::root).distinct()
				.flatMap(root -> SourceTree.NOT_CONFIGURATION.stream().map(top -> root + "/" + top + "/")).toList();
		return files.stream().filter(file -> elsewhere.stream().noneMatch((file.root() + "/")::startsWith)).toList();
	}
}
