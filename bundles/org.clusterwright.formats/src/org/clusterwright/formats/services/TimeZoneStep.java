package org.clusterwright.formats.services;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.text.ShellQuote;

/**
 * The step that sets the nodes' time zone, and the import of /etc/timezone. It is a step because /etc/localtime is a
 * link, and a bundle installs none.
 */
public final class TimeZoneStep implements ImportableFormat {
	private static final String KEY = "timezone";
	private static final String PATH = "/etc/timezone";
	private static final String CHECK = """
			[ -f "/usr/share/zoneinfo/$zone" ] ||
				die "this node does not know $zone; nothing was changed. Update tzdata, or install tzdata-legacy"
			""";
	private static final String BY_TIMEDATECTL = """
			timedatectl set-timezone "$zone"
			[ ! -f /etc/timezone ] || say "$zone" > /etc/timezone
			""";
	/** An update of tzdata copies the zone that /etc/sysconfig/clock names to /etc/localtime again. */
	private static final String BY_COPY = """
			touch /etc/sysconfig/clock
			sed -i -e '/^[[:space:]]*ZONE=/d' -e '$a\\' /etc/sysconfig/clock
			say "ZONE=\\"$zone\\"" >> /etc/sysconfig/clock
			cp --remove-destination "/usr/share/zoneinfo/$zone" /etc/localtime
			""";

	public static final TimeZoneStep SYSTEMD = new TimeZoneStep(BY_TIMEDATECTL);
	public static final TimeZoneStep SYSCONFIG = new TimeZoneStep(BY_COPY);

	private final String commands;

	private TimeZoneStep(String commands) {
		this.commands = commands;
	}

	/** The design's zone, if it sets a valid one. */
	public static Optional<Effective<String>> zone(EffectiveCluster cluster) {
		return Settings.text(cluster.design(), KEY).filter(zone -> ValueType.TIME_ZONE.accepts(zone.value()));
	}

	@Override
	public String id() {
		return KEY;
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return zone(cluster).filter(_ -> !cluster.nodes().isEmpty()).<NativeFile>map(zone -> {
			Origin fixed = new Origin.Default(cluster.design(), "localtime(5)");
			StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed,
					List.of("Sets the time zone."), "");
			script.line(zone.origin(), "zone=" + ShellQuote.single(zone.value()));
			script.out().put(fixed, CHECK + commands);
			return script.line("say \"The time zone is $zone. Running programs may keep the old one until they "
					+ "restart.\"").finish(Procedure.TIME_ZONE);
		}).stream().toList();
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return zone(cluster).<NativeFile>map(zone -> new NativeFile.Whole(new NativePath("/.clusterwright/timezone"),
				0644, NativeSyntax.PLAIN, new TracedWriter().line(zone.origin(), zone.value()).finish(),
				Optional.empty())).stream().toList();
	}

	/** The link is the truth: timedatectl leaves /etc/timezone as it was, and not every system has that file. */
	@Override
	public List<Probe> probes() {
		return List.of(Probe.command(PATH, "readlink /etc/localtime | sed -n s,.*/zoneinfo/,,p"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.fileName().equals(KEY) && !facts(file.path(), file.text()).isEmpty();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NativeLine.split(text).stream().filter(line -> !line.key().isEmpty()).map(line -> new NativeFact(
				"time zone", line.key().split("#", 2)[0].strip(), line.offset(), line.length())).toList();
	}

	/** A design has one zone. Taking one of several would change the other nodes. */
	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		List<String> zones = files.stream().flatMap(file -> facts(file.path(), file.text()).stream())
				.map(NativeFact::value).distinct().limit(2).toList();
		if (zones.size() == 1 && ValueType.TIME_ZONE.accepts(zones.getFirst())) {
			Parameters.set(draft.design(), KEY, zones.getFirst());
			return;
		}
		for (FoundFile file : files) {
			facts(file.path(), file.text()).stream().limit(1).forEach(fact -> draft.note(file, fact.offset(),
					fact.length(), ImportNote.Kind.LEFT_OUT, whyNot(fact.value()) + " The design sets no time zone."));
		}
	}

	private static String whyNot(String zone) {
		return ValueType.TIME_ZONE.accepts(zone) ? "The files name more than one time zone."
				: "This is not the name of a time zone.";
	}
}
