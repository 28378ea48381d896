package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Device paths of a design that are made from the name of a disk, an array, a volume group, a volume or a DRBD resource: {@code sda5}, {@code /dev/vg/data}. */
final class DevicePaths {
	private static final List<EAttribute> FEATURES = List.of(Literals.DRBD_RESOURCE__DISK, Literals.DRBD_VOLUME__DISK, Literals.DRBD_PEER__DISK, Literals.RAID_ARRAY__MEMBERS,
			Literals.PHYSICAL_VOLUME__DEVICE, Literals.TEXT_VALUE__TEXT);

	private DevicePaths() {
	}

	/** Those that name an element. What a node has of its own is named by it alone. */
	static List<NamedValue> of(Named element) {
		List<NamedValue> found = new ArrayList<>();
		if (element.getName() == null || !(EcoreUtil.getRootContainer(element) instanceof Cluster cluster)) {
			return found;
		}
		Optional<Pattern> pattern = pattern(element);
		if (pattern.isEmpty()) {
			return found;
		}
		Node own = element.eContainer() instanceof Node node ? node : null;
		EcoreUtil2.getAllContentsOfType(cluster, EObject.class).stream().filter(e -> own == null || EcoreUtil.isAncestor(own, e) || e instanceof DrbdPeer p && p.getNode() == own)
				.forEach(e -> FEATURES.stream().filter(f -> f.getEContainingClass().isInstance(e)).forEach(f -> {
			List<?> values = f.isMany() ? (EList<?>) e.eGet(f) : e.eGet(f) == null ? List.of() : List.of(e.eGet(f));
			for (int i = 0; i < values.size(); i++) {
				Matcher path = pattern.get().matcher((String) values.get(i));
				// A bare word is a device only where nothing else can be written.
				if (path.matches() && (!(e instanceof TextValue) || path.group(1).startsWith("/"))) {
					found.add(new NamedValue(e, f, i, path.end(1), name -> path.group(1) + name + rest(element, name, path.group(2))));
				}
			}
		}));
		return found;
	}

	/** What stands before the name, and behind it. */
	private static Optional<Pattern> pattern(Named element) {
		String name = Pattern.quote(element.getName());
		return Optional.ofNullable(switch (element) {
			case Disk d -> "(|/dev/)" + name + "(" + DeviceNames.infix(Stacks.of(d), d.getName()) + "[0-9]+(?:\\[.*)?|)";
			case RaidArray a -> "(|/dev/)" + name + "(" + DeviceNames.infix(Stacks.of(a), a.getName()) + "[0-9]+(?:\\[.*)?|)";
			case DrbdResource r -> "(/dev/drbd/by-res/)" + name + "(/.*|)";
			case VolumeGroup g -> "(|/dev/)" + name + "(/.*)";
			case LogicalVolume v -> v.eContainer() instanceof VolumeGroup g && g.getName() != null ? "((?:/dev/)?" + Pattern.quote(g.getName()) + "/)" + name + "()" : null;
			default -> null;
		}).map(Pattern::compile);
	}

	private static String rest(Named element, String name, String rest) {
		return (element instanceof Disk || element instanceof RaidArray) && !rest.isEmpty() ? DeviceNames.infix(Stacks.of(element), name) + rest.replaceFirst("^(p|-part)", "") : rest;
	}
}
