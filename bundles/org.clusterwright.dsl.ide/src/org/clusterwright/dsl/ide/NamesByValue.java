package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Gfs2;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * Names that mean the same thing without being references: all resources of a type and name in services, with their definition and, for a clusterfs, the GFS2 file
 * system, for a drbd, the DRBD resource; a disk of all nodes with what some nodes have otherwise of it; and values with the name of something in them.
 */
final class NamesByValue {
	private static final String CLUSTERFS = "clusterfs";

	private NamesByValue() {
	}

	/** All that have their name together with an element, the one that defines them first; only the element itself where nothing else does. */
	static List<EObject> together(EObject element) {
		if (element instanceof Disk || element instanceof RaidArray) {
			return disks((Statement) element);
		}
		Optional<String> type = type(element);
		return type.isEmpty() || name(element).isEmpty() ? List.of(element) : of(element, type.get(), name(element).get());
	}

	private static List<EObject> disks(Statement element) {
		List<EObject> all = new ArrayList<>();
		if (EcoreUtil.getRootContainer(element) instanceof Cluster cluster) {
			Stream.concat(Stream.of(cluster), Statements.all(cluster, Node.class).stream()).flatMap(b -> Statements.all(b, element.getClass()).stream())
					.filter(d -> name(d).equals(name(element))).forEach(all::add);
		}
		return !all.isEmpty() && all.getFirst().eContainer() instanceof Cluster ? all : List.of(element);
	}

	/** The name of what may be renamed. */
	static Optional<String> name(EObject element) {
		return switch (element) {
			case Named named -> Optional.ofNullable(named.getName());
			case Gfs2 gfs2 -> Optional.ofNullable(gfs2.getName());
			default -> Optional.empty();
		};
	}

	/** The words that say an element's name. */
	static List<INode> words(EObject element) {
		return NodeModelUtils.findNodesForFeature(element, element instanceof Gfs2 ? DesignPackage.Literals.GFS2__NAME : DesignPackage.Literals.NAMED__NAME);
	}

	/** Whether a name is that of another thing of the kind. */
	static boolean isTaken(EObject element, String name) {
		return type(element).filter(t -> !of(element, t, name).isEmpty()).isPresent();
	}

	private static Optional<String> type(EObject element) {
		return switch (element) {
			case ServiceResource r -> Optional.ofNullable(r.getType());
			case ResourceDefinition r -> Optional.ofNullable(r.getType());
			case Gfs2 g -> Optional.of(CLUSTERFS);
			case DrbdResource r -> Optional.of("drbd");
			default -> Optional.empty();
		};
	}

	private static List<EObject> of(EObject element, String type, String name) {
		List<EObject> files = new ArrayList<>();
		List<EObject> definitions = new ArrayList<>();
		List<EObject> used = new ArrayList<>();
		for (EObject other : EcoreUtil2.eAllContents(EcoreUtil.getRootContainer(element))) {
			if (type(other).filter(type::equals).isPresent() && name(other).filter(name::equals).isPresent()) {
				(other instanceof Gfs2 || other instanceof DrbdResource ? files : other instanceof ResourceDefinition ? definitions : used).add(other);
			}
		}
		files.addAll(definitions);
		files.addAll(used);
		return files;
	}

	/** The values that name an element: device paths, who depends on a service or guest, which resource is synchronised first, which node becomes primary, which host is contacted. */
	static List<NamedValue> values(EObject element) {
		Set<String> keys = switch (element) {
			case Service s -> Set.of("depend", "avoid", "runs-with");
			case ResourceStatement r -> Set.of("depend", "avoid", "runs-with");
			case Guest g -> Set.of("depend", "avoid", "runs-with");
			case DrbdResource r -> Set.of("after", "resync-after", "resource", "drbd_resource");
			case VolumeGroup g -> Set.of("vg-name", "vgname", "volgrpname");
			case LogicalVolume v -> Set.of("lv-name", "lvname");
			case Cluster c -> Set.of("cluster-name");
			case Node n -> Set.of("become-primary-on", RaceWinners.KEY);
			case Host h -> Set.of("host", "ip", "ipaddr", "target", "clientspec", "ntp", "relay");
			default -> Set.of();
		};
		String prefix = element instanceof Service || element instanceof ResourceStatement ? "service:" : element instanceof Guest ? "vm:" : "";
		List<NamedValue> found = new ArrayList<>(element instanceof Named named ? DevicePaths.of(named) : List.of());
		if (keys.isEmpty() || !(EcoreUtil.getRootContainer(element) instanceof Cluster cluster)) {
			return found;
		}
		for (EObject other : EcoreUtil2.eAllContents(cluster)) {
			if (other instanceof Setting setting && "depend".equals(setting.getKey()) && element instanceof Service service && service.isPerNode()) {
				found.addAll(instanceNames(cluster, service, setting));
			} else if (other instanceof TextValue file && element instanceof Guest guest && key(other.eContainer()).matches("config|xmlfile")
					&& String.valueOf(file.getText()).endsWith("/" + guest.getName() + ".xml") && !guest.getStatements().isEmpty()) {
				String directory = file.getText().substring(0, file.getText().lastIndexOf('/') + 1);
				found.add(new NamedValue(file, DesignPackage.Literals.TEXT_VALUE__TEXT, 0, directory.length(), n -> directory + n + ".xml"));
			} else if (keys.contains(key(other)) && (!(element instanceof LogicalVolume) || values(element.eContainer()).stream()
					.anyMatch(group -> group.owner().eContainer().eContainer() == other.eContainer()))) {
				other.eContents().stream().filter(v -> v instanceof TextValue t && (prefix + name(element).orElse("")).equals(t.getText())).forEach(v -> found.add(new NamedValue(v, DesignPackage.Literals.TEXT_VALUE__TEXT, 0, prefix.length(), n -> prefix + n)));
			}
		}
		return found;
	}

	private static String key(EObject parameter) {
		return String.valueOf(parameter instanceof Setting setting ? setting.getKey() : parameter instanceof CibPair pair ? pair.getKey() : "");
	}

	/** The values of {@code depend} that name an instance of a per-node service by the usual pattern. */
	private static List<NamedValue> instanceNames(Cluster cluster, Service service, Setting depend) {
		String prefix = "service:";
		List<String> ids = Stream.concat(Stream.of(prefix + NodePattern.usual(service.getName())),
				Stacks.effective(cluster).services().instances(service).stream().map(EffectiveService::id)).toList();
		return depend.getValues().stream().filter(v -> service.getPattern() == null && service.getName() != null && ids.contains(Settings.text(v))).map(v -> {
			String suffix = Settings.text(v).substring((prefix + service.getName()).length());
			return new NamedValue(v, DesignPackage.Literals.TEXT_VALUE__TEXT, 0, prefix.length(), n -> prefix + n + suffix);
		}).toList();
	}

	/** Gives all of them the name. */
	static void rename(EObject element, String name) {
		values(together(element).getFirst() instanceof DrbdResource resource ? resource : element).forEach(v -> v.rename(name));
		for (EObject each : together(element)) {
			if (each instanceof Gfs2 gfs2) {
				gfs2.setName(name);
			} else {
				((Named) each).setName(name);
			}
		}
	}
}
