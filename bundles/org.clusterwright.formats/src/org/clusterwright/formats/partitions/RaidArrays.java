package org.clusterwright.formats.partitions;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.values.Size;

/** Software RAID arrays. They are listed in the style of mdadm.conf. */
public final class RaidArrays implements StorageListing {
	private static final Pattern WANTED = Pattern.compile("(?:mdstat[^/]*|/mdadm\\.conf|/arrays\\.txt|/21-create-array-[^/]*)$");

	@Override
	public String id() {
		return "raid-arrays";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return StorageListing.perLayout(cluster, (layout, node) -> {
			TracedWriter out = new TracedWriter();
			for (PlannedArray a : layout.arrays()) {
				out.line(a.level().origin(), "ARRAY " + a.device() + " level=" + a.level().value() + " metadata=" + a.metadata().value() + " spares=" + a.spares().value()
						+ " chunk=" + a.chunkBytes().value() / Size.KIB + " bitmap=" + a.bitmap().value()
						+ " devices=" + a.members().stream().map(Effective::value).collect(Collectors.joining(",")));
			}
			return StorageListing.file("arrays.txt", out, node);
		});
	}

	@Override
	public boolean wants(String path) {
		return WANTED.matcher(path).find();
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.command("/proc/mdstat", "cat /proc/mdstat"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return FoundArray.count(file.text()) > 0;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		if (StorageListing.tooMany(files.stream().mapToLong(f -> FoundArray.count(f.text())).sum(), "arrays", draft)) {
			return;
		}
		NodeDevices<FoundArray> arrays = new NodeDevices<>();
		Comparator<FoundArray> quality = Comparator.comparing(FoundArray::isComplete).thenComparing(a -> a.settings().containsKey(FoundArray.SECTORS));
		files.forEach(file -> FoundArray.in(file.text()).forEach(a -> arrays.add(a.name(), file, a, BinaryOperator.maxBy(quality))));
		arrays.place(draft, a -> List.of(a.level(), Set.copyOf(a.members()), a.settings()), (owner, found) -> add(owner, found.file(), found.device(), draft));
	}

	private static void add(Block owner, FoundFile file, FoundArray found, DesignDraft draft) {
		if (!found.isComplete()) {
			draft.note(file, found.line().offset(), found.line().length(), ImportNote.Kind.LEFT_OUT,
					"the level or the members of " + found.name() + " are not listed; import /proc/mdstat from a node on which it is running");
			return;
		}
		RaidArray array = Insertions.put(owner, DesignFactory.eINSTANCE.createRaidArray());
		array.setName(found.name());
		array.setLevel(found.level());
		array.getMembers().addAll(found.members());
		found.settings().forEach((key, value) -> Parameters.set(array, key, value));
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return FoundArray.in(text).stream().flatMap(a -> a.facts().stream()).toList();
	}
}
