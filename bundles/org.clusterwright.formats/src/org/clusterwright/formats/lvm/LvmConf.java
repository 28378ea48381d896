package org.clusterwright.formats.lvm;

import static org.clusterwright.formats.lvm.LvmSetting.quote;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.text.DataLines;

/** /etc/lvm/lvm.conf: an awk program that sets a few settings in the file that the node has, and leaves every other byte of it alone. */
public final class LvmConf implements EditableFormat, ImportableFormat {
	static final String SECTION = "lvm";
	static final NativePath PATH = new NativePath("/etc/lvm/lvm.conf");
	private static final String PROGRAM = resource("lvm-conf.awk");

	@Override
	public String id() {
		return "lvm.conf";
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).comparing(LvmPatchEdits::normalForm)
				.changes(new LvmPatchEdits(cluster, node, LvmSetting.in(edited).keySet())::ways);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return files(cluster, (parameters, node) -> patch(cluster, parameters, node));
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return files(cluster, (parameters, node) -> new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, ComparedLvmConf.write(cluster, parameters), node));
	}

	/** One file for all nodes, unless each needs its own tag. */
	private static List<NativeFile> files(EffectiveCluster cluster, BiFunction<List<LvmConfiguration.Parameter>, Optional<EffectiveNode>, NativeFile> write) {
		LvmConfiguration lvm = cluster.lvmConfiguration();
		if (lvm.parameters().isEmpty()) {
			return List.of();
		}
		if (cluster.volumes().groups().stream().noneMatch(lvm::isTagged)) {
			return List.of(write.apply(lvm.parameters(), Optional.empty()));
		}
		return cluster.nodes().stream().map(n -> write.apply(lvm.parameters(n), Optional.of(n))).toList();
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/lvm.conf") || path.endsWith("/etc-lvm-lvm.conf.awk");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return LvmImport.recognises(file);
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new LvmImport(draft, files).read();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return LvmSetting.in(text).values().stream().map(s -> new NativeFact(s.path(), s.value(), s.offset(), s.length())).toList();
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return StockSettings.has(fact.key(), fact.value());
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return !leftAlone(fact);
	}

	private static NativeFile patch(EffectiveCluster cluster, List<LvmConfiguration.Parameter> parameters, Optional<EffectiveNode> node) {
		TracedWriter out = new TracedWriter();
		Origin fixed = new Origin.Default(cluster.design(), "lvm.conf(5): a patch, never a replacement");
		out.line(fixed, "# Patches /etc/lvm/lvm.conf: awk -f THIS < lvm.conf > lvm.conf.new. Running it again changes nothing.");
		out.line(fixed, "# Each setting replaces the existing or commented-out one, or is added to its section.");
		out.line(fixed, "BEGIN {");
		for (LvmConfiguration.Parameter parameter : parameters) {
			out.put(parameter.values().origin(), "\twant(" + quote(parameter.path()) + ", " + quote(value(parameter)) + ", " + quote(note(parameter)))
					.line(fixed, ")");
		}
		out.line(fixed, "}").line(fixed, "").put(fixed, PROGRAM);
		return new NativeFile.Patch(PATH, out.finish(), node);
	}

	/** A value in the syntax of lvm.conf. */
	static String value(LvmConfiguration.Parameter parameter) {
		List<String> values = parameter.values().value().stream().map(v -> parameter.number() ? v : quote(v)).toList();
		return parameter.list() ? "[ " + String.join(", ", values) + " ]" : values.get(0);
	}

	private static String note(LvmConfiguration.Parameter parameter) {
		return parameter.path().equals("devices/filter") && !(parameter.values().origin() instanceof Origin.Set) && value(parameter).contains("drbd")
				? "regular expressions, not wildcards; the first match wins"
				: "";
	}

	static String resource(String name) {
		return DataLines.text(LvmConf.class, name);
	}
}
