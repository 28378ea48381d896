package org.clusterwright.formats.corosync;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.AwkWords;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/** sbd's file, as a patch that touches only what differs in meaning, and the output of "sbd dump". */
public final class SbdFile implements ImportableFormat {
	private static final String HEADERS = "/sos_commands/sbd/sbd_dump";
	private static final NativePath DROP_IN = new NativePath("/etc/systemd/system/sbd.service.d/start-delay.conf");
	/** systemd's DefaultTimeoutStartSec. */
	private static final long START_SECONDS = 90;
	private static final String PROGRAM = """
			}
			function set(name, value, usual) {
				order[++count] = name
				wanted[name] = value
				found[name] = unset[name] = usual
			}
			function plain(name, text) {
				sub(/[ \\t]#.*/, "", text)
				gsub("[\\"\\047 \\t\\r]", "", text)
				sub(/;$/, "", text)
				if (name ~ /DELAY_START|PACEMAKER/ && tolower(text) ~ /^(yes|y|true|on|1)$/) return "yes"
				if (name ~ /DELAY_START|PACEMAKER/ && tolower(text) ~ /^(no?|false|off|0)$/) return "no"
				if (text ~ /^[0-9]+s$/) sub(/s/, "", text)
				return text == "" ? unset[name] : text
			}
			{
				lines[NR] = $0
				name = substr($0, 1, index($0, "=") - 1)
				gsub(/[ \\t]/, "", name)
				if (name in wanted) {
					last[name] = NR
					found[name] = plain(name, substr($0, index($0, "=") + 1))
				}
			}
			END {
				total = NR
				for (i = 1; i <= count; i++) {
					name = order[i]
					if (found[name] == plain(name, wanted[name])) continue
					lines[(name in last) ? last[name] : ++total] = name "=\\"" wanted[name] "\\""
				}
				for (i = 1; i <= total; i++) print lines[i]
			}
			""";

	@Override
	public String id() {
		return "sbd";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!isPatched(cluster)) {
			return List.of();
		}
		SbdSettings sbd = SbdSettings.of(cluster);
		Origin fixed = Origin.derived(sbd.section().orElseThrow(), "SBD's settings");
		TracedWriter out = new TracedWriter().line(fixed, "# Sets SBD's variables: name, value, sbd's default. "
				+ "Other lines stay: awk -f THIS < FILE > NEW\n\nBEGIN {");
		lines(cluster).forEach((name, value) -> out.put(fixed, "\tset(" + AwkWords.quote(name) + ", ")
				.put(value.map(text -> AwkWords.quote(text.replaceAll("[\"$`\\\\]", "\\\\$0"))))
				.line(fixed, ", \"" + SbdVariable.named(name).map(SbdVariable::byDefault).orElse("") + "\")"));
		NativeFile patch = new NativeFile.Patch(new NativePath(sbd.file()), out.put(fixed, PROGRAM).finish(),
				Optional.empty());
		if (sbd.startDelay() <= START_SECONDS / 2 || !cluster.stack().name().hasSystem()) {
			return List.of(patch);
		}
		return List.of(patch, whole(DROP_IN, new TracedWriter().line(
				Origin.derived(fixed.element(), "systemd must wait longer than sbd does at its start"),
				"[Service]\nTimeoutStartSec=" + (sbd.startDelay() + START_SECONDS))));
	}

	/** Whether the cluster relies on SBD, and the design does not say with which timeout. */
	public static boolean lacksTimeout(EffectiveCluster cluster) {
		return Sbd.isUsed(cluster) && !SbdSettings.of(cluster).timeout().isSet();
	}

	private static boolean isPatched(EffectiveCluster cluster) {
		return cluster.daemons().section(SbdSettings.SECTION).flatMap(_ -> SbdSettings.of(cluster).section())
				.isPresent();
	}

	private static Map<String, Effective<String>> lines(EffectiveCluster cluster) {
		Map<String, Effective<String>> lines = new LinkedHashMap<>();
		SbdSettings.of(cluster).variables().forEach((variable, value) -> lines.put(variable.name(), value));
		cluster.daemons().written(SbdSettings.SECTION).stream().filter(Parameter::isOption)
				.filter(option -> option.key().matches("SBD_[A-Z_]+"))
				.forEach(option -> lines.putIfAbsent(option.key(), option.value()));
		return lines;
	}

	/** Whether a node's file needs no patch. Adopting drift has to tell that without asking the node again. */
	public static boolean isAsDesigned(EffectiveCluster cluster, String path, String text) {
		// Without nodes to ask, an earlier patch stands for the file. It would read as one with only defaults.
		if (!SbdSettings.FILES.contains(path) || !isPatched(cluster) || text.endsWith(PROGRAM)) {
			return false;
		}
		Map<String, SbdVariable.Assignment> file = SbdVariable.read(text);
		return lines(cluster).entrySet().stream().allMatch(line -> SbdVariable.named(line.getKey())
				.map(variable -> variable.in(file))
				.or(() -> Optional.ofNullable(file.get(line.getKey())).map(SbdVariable.Assignment::value))
				.filter(line.getValue().value()::equals).isPresent());
	}

	private static NativeFile whole(NativePath path, TracedWriter text) {
		return new NativeFile.Whole(path, 0644, NativeSyntax.PLAIN, text.finish(), Optional.empty());
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		SbdSettings sbd = SbdSettings.of(cluster);
		if (sbd.section().isEmpty()) {
			return List.of();
		}
		TracedWriter out = new TracedWriter();
		Map<String, Effective<String>> lines = lines(cluster);
		Stream.of(SbdVariable.values()).filter(sbd::differs)
				.forEach(variable -> lines.put(variable.name(), sbd.value(variable)));
		lines.forEach((name, value) -> out.line(value.origin(), name + "=" + value.value()));
		if (sbd.hasDisks() && sbd.timeout().isSet()) {
			out.line(sbd.timeout().origin(), new SbdHeader("any", sbd.timeout().value(), sbd.msgwait().value()).dump());
		}
		return List.of(whole(new NativePath(sbd.file()), out));
	}

	/** Reports of crmsh and supportconfig have files such as sbd.txt. */
	@Override
	public boolean wants(String path) {
		return SbdSettings.FILES.contains(path) || path.equals(HEADERS) || path.endsWith("sbd_status_--full")
				|| path.matches("(/[^/]+)?/sbd([._-][\\w.-]*)?");
	}

	@Override
	public List<Probe> probes() {
		return Stream.concat(SbdSettings.FILES.stream().map(Probe::files),
				Stream.of(Probe.command(HEADERS, SbdState.HEADERS_COMMAND))).toList();
	}

	@Override
	public boolean recognises(FoundFile file) {
		return !facts(file.path(), file.text()).isEmpty();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		List<NativeFact> facts = new ArrayList<>();
		SbdVariable.read(text).forEach((name, line) -> facts.add(new NativeFact(name, SbdVariable.named(name)
				.map(variable -> variable.plain(line.value())).orElse(line.value()), line.offset(), line.length())));
		SbdHeader.read(text).values().forEach(dump -> {
			facts.add(new NativeFact("the disk's timeout", dump.group(2), dump.start(2), dump.group(2).length()));
			facts.add(new NativeFact("the disk's msgwait", dump.group(5), dump.start(5), dump.group(5).length()));
		});
		return facts;
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return false;
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return "the longest timeout counts, and otherwise the first file";
	}

	/** The package brings the file, so only the finished CIB tells whether it is in use. */
	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		new SbdImport(files, draft).run();
	}
}
