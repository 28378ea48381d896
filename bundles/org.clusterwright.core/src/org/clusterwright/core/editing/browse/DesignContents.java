package org.clusterwright.core.editing.browse;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;

/** What a design consists of, grouped the way an administrator looks for it rather than in the order of the text. */
public final class DesignContents {
	private static final Set<Class<?>> PARTS = Set.of(Nic.class, Bmc.class, Disk.class, Partition.class,
			LogicalVolume.class, ResourceStatement.class);

	/**
	 * A row of the tree. It has no offsets, so it stays equal while the user types elsewhere.
	 *
	 * @param key unique in the design
	 * @param kind the model class of the row, or of the rows below a heading; "File" for generated files
	 * @param worst the most severe error or warning in or below the row
	 */
	public record Entry(String key, String kind, String label, String detail, Optional<Severity> worst, Optional<ElementPath> element,
			Optional<FileRef> file, List<Entry> children) {
	}

	private final Cluster cluster;
	/** The most severe problem at each offset. */
	private final NavigableMap<Integer, Severity> problems = new TreeMap<>();
	private final Map<String, Integer> keys = new HashMap<>();

	private DesignContents(Cluster cluster, List<Finding> findings) {
		this.cluster = cluster;
		findings.stream().filter(f -> f.severity() != Severity.INFO)
				.forEach(f -> problems.merge(f.place().offset(), f.severity(), BinaryOperator.minBy(Comparator.naturalOrder())));
	}

	/** The headings that have anything below them. */
	public static List<Entry> of(ParsedDesign design, Optional<Plan> plan) {
		Stream<Entry> groups = design.root().stream().flatMap(root -> new DesignContents(root, design.findings()).groups());
		return Stream.concat(groups, plan.map(DesignContents::files).stream()).filter(g -> !g.children().isEmpty()).toList();
	}

	private Stream<Entry> groups() {
		return Stream.of(group("Nodes", Node.class), group("Networks", Network.class, Switch.class), group("Fencing", FenceDevice.class, Pdu.class),
				group("Storage", IscsiTarget.class, Disk.class, RaidArray.class, DrbdResource.class, VolumeGroup.class), group("Guests", Guest.class),
				group("Services", Service.class, VmService.class), group("Resources", ResourceStatement.class),
				group("Constraints", ConstraintStatement.class));
	}

	private Entry group(String title, Class<?>... kinds) {
		List<Statement> all = cluster.getStatements().stream().flatMap(s -> s instanceof Drbd drbd ? drbd.getStatements().stream() : Stream.of(s)).toList();
		List<Entry> rows = Stream.of(kinds).flatMap(kind -> all.stream().filter(kind::isInstance)).map(s -> entry(title, s)).toList();
		return heading(title, kinds[0].getSimpleName(), title, rows);
	}

	private Entry entry(String parent, Statement statement) {
		List<String> words = List.of(ElementsInText.header(statement).split(" ", 3));
		String head = String.join(" ", words.subList(0, Math.min(2, words.size())));
		String label = statement instanceof Named named && named.getName() != null ? named.getName() : head;
		String path = parent + "/" + head;
		String key = path + "#" + keys.merge(path, 1, Integer::sum);
		List<Statement> inner = statement instanceof Block block ? block.getStatements() : List.of();
		List<Entry> parts = inner.stream().filter(s -> PARTS.contains(s.eClass().getInstanceClass())).map(s -> entry(key, s)).toList();
		Optional<Severity> worst = Regions.of(statement)
				.flatMap(region -> problems.subMap(region.offset(), region.offset() + Math.max(1, region.length())).values().stream().min(Comparator.naturalOrder()));
		String detail = words.size() > 2 ? words.get(2).replaceFirst("^\"[^\"]*\" ", "") : "";
		if (statement instanceof ResourceStatement resource && resource.getAgent() == null) {
			detail = resource.getKind();
		}
		return new Entry(key, statement.eClass().getName(), label, detail, worst, Optional.of(ElementPath.of(statement)), Optional.empty(), parts);
	}

	private static Entry files(Plan plan) {
		return heading("Files", "File", "Generated files", plan.trees().stream().map(DesignContents::files).toList());
	}

	private static Entry files(NodeTree node) {
		Stream<NativeFile> configurationFirst = node.files().stream().sorted(Comparator.comparing(DesignContents::isStep));
		return heading("Files/" + node.name(), "Node", node.name(), configurationFirst.map(file -> {
			FileRef ref = new FileRef(node.name(), file.path().text());
			String path = file.pathOnNode();
			int slash = path.lastIndexOf('/');
			return new Entry("Files/" + ref.relative(), "File", path.substring(slash + 1), path.substring(0, slash), Optional.empty(), Optional.empty(),
					Optional.of(ref), List.of());
		}).toList());
	}

	static boolean isStep(NativeFile file) {
		return file.path().text().startsWith(NativeFile.Step.DIRECTORY);
	}

	private static Entry heading(String key, String kind, String title, List<Entry> rows) {
		Optional<Severity> worst = rows.stream().flatMap(row -> row.worst().stream()).min(Comparator.naturalOrder());
		return new Entry(key, kind, title, "", worst, Optional.empty(), Optional.empty(), rows);
	}
}
