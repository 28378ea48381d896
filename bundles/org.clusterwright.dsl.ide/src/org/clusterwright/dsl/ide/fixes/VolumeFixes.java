package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;
import static org.clusterwright.dsl.ide.fixes.FixRule.removing;
import static org.clusterwright.dsl.ide.fixes.FixRule.value;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** LVM: groups, volumes and lvm.conf. */
final class VolumeFixes {
	static final List<FixRule> RULES = List.of(
			of(Code.VOLUME_NAME, p -> p.at(Named.class).stream().flatMap(n -> {
				String plain = n.getName().replaceAll("[^A-Za-z0-9+_.-]+", "_").replaceFirst("^[^A-Za-z0-9]+", "");
				return NameFixes.renameTo(p, n, plain.equals(n.getName()) || plain.isEmpty() ? (n instanceof VolumeGroup ? "vg_" : "lv_") + plain : plain);
			})),
			of(Code.VOLUME_EXTENTS, VolumeFixes::wholeExtents),
			of(Code.VOLUME_SHARE_OF_DISK, p -> share(p, PercentBase.GROUP)),
			also(Code.VOLUME_SHARE_OF_DISK, "free", p -> share(p, PercentBase.FREE)),
			of(Code.VOLUME_AFTER_REST, VolumeFixes::beforeRest),
			of(Code.VOLUME_GROUP_EMPTY, VolumeFixes::unusedResources),
			of(Code.VOLUME_GROUP_LOCAL_DRBD, p -> p.change(VolumeGroup.class, "Remove 'local'", g -> g.setLocal(false))),
			of(Code.VOLUME_GROUP_LOCAL_CLUSTERED, p -> p.change(VolumeGroup.class, "Remove 'local'", g -> g.setLocal(false))),
			of(Code.VOLUME_GROUP_PREFERENCE, p -> p.change(VolumeGroup.class, "Remove the preference", g -> g.setPrefers(null))),
			of(Code.PHYSICAL_VOLUME_BEHIND_DRBD, p -> p.change(PhysicalVolume.class, "Use the DRBD resource '" + p.arg("resource") + "' instead", v -> {
				v.setDevice(null);
				v.setResource(resource(EObjects.above(v, Cluster.class), p.arg("resource")));
			})),
			of(Code.PHYSICAL_VOLUME_TWICE, p -> p.at(PhysicalVolume.class).filter(v -> ((VolumeGroup) v.eContainer()).getPhysicalVolumes().size() > 1).stream()
					.flatMap(v -> p.change(v, "Remove it from this group", EcoreUtil::remove))),
			also(Code.PHYSICAL_VOLUME_TWICE, "other", p -> p.at(PhysicalVolume.class).stream().flatMap(v -> unused(p.cluster()).flatMap(r -> p.change(v, "Change to '" + r.getName() + "'", x -> {
				x.setDevice(null);
				x.setResource(resource(EObjects.above(x, Cluster.class), r.getName()));
			})))),
			of(Code.PHYSICAL_VOLUME_NOT_SHARED, p -> p.change(VolumeGroup.class, "Mark the group as local", g -> g.setLocal(true))),
			of(Code.POWER_OF_TWO, p -> p.at(Setting.class).stream().flatMap(s -> {
				long bytes = Size.parse(Settings.text(s.getValues().get(0))).bytes();
				String above = Size.ofBytes(bytes <= 1 ? 1 : Long.highestOneBit(bytes - 1) << 1).text();
				return p.change(s, "Change to '" + above + "'", x -> Parameters.set(x, above));
			})),
			removing(Code.LVM_FILTER_PATTERN, "Remove the filter and use the derived one"),
			removing(Code.LVM_FILTER_ACCEPTS_BACKING, "Remove the filter and use the derived one"),
			removing(Code.LVM_FILTER_REJECTS_DEVICE, "Remove the filter and use the derived one"),
			of(Code.LVM_FILTER_GLOB, p -> p.change(Setting.class, "Change to '" + p.arg("meant") + "'",
					s -> Parameters.set(s.getValues(), Parameters.texts(s.getValues()).stream().map(v -> v.equals(p.arg("pattern")) ? p.arg("meant") : v).toList()))),
			removing(Code.DEVICES_FILE_ON_DRBD, "Remove 'use-devicesfile'"),
			value(Code.LVM_LOCKING_TYPE, "3"),
			removing(Code.LVM_LOCAL_FALLBACK, "Remove 'fallback-to-local-locking'"));

	private VolumeFixes() {
	}

	private static Stream<Cure> wholeExtents(Problem problem) {
		return problem.at(LogicalVolume.class).filter(v -> v.getAmount() instanceof SizeAmount).stream().flatMap(v -> {
			long extent = Size.parse(problem.arg("extent")).bytes();
			Size whole = Size.ofBytes(Math.max(1, Math.ceilDiv(((SizeAmount) v.getAmount()).getSize().bytes(), extent)) * extent);
			return problem.change(v, "Change to " + whole, x -> ((SizeAmount) x.getAmount()).setSize(whole));
		});
	}

	private static Stream<Cure> share(Problem problem, PercentBase base) {
		return problem.change(PercentAmount.class, "Change to 'of " + base.getLiteral() + "'", a -> a.setBase(base));
	}

	private static Stream<Cure> beforeRest(Problem problem) {
		List<EffectiveVolume> all = problem.at(VolumeGroup.class).flatMap(problem.effective().volumes()::of).map(EffectiveVolumeGroup::volumes).orElse(List.of());
		return problem.at(LogicalVolume.class).stream().filter(v -> all.stream().noneMatch(e -> e.design() == v && e.takesRest())).flatMap(v -> all.stream().filter(EffectiveVolume::takesRest).limit(1)
				.flatMap(r -> problem.change(v, "Move it before the volume that takes the rest", x -> {
					VolumeGroup group = (VolumeGroup) x.eContainer();
					group.getStatements().move(((VolumeGroup) v.eContainer()).getStatements().indexOf(r.design()), x);
				})));
	}

	private static Stream<DrbdResource> unused(Cluster cluster) {
		List<DrbdResource> used = EObjects.all(cluster, PhysicalVolume.class).map(PhysicalVolume::getResource).toList();
		return EObjects.all(cluster, DrbdResource.class).filter(r -> r.getName() != null && !used.contains(r));
	}

	private static DrbdResource resource(Cluster cluster, String name) {
		return Statements.all(cluster, Drbd.class).stream().flatMap(d -> Statements.all(d, DrbdResource.class).stream()).filter(r -> name.equals(r.getName())).findFirst().orElseThrow();
	}

	private static Stream<Cure> unusedResources(Problem problem) {
		return unused(problem.cluster()).flatMap(r -> problem.change(VolumeGroup.class, "Add 'on " + r.getName() + "'", g -> {
			PhysicalVolume volume = org.clusterwright.model.design.DesignFactory.eINSTANCE.createPhysicalVolume();
			volume.setResource(resource((Cluster) g.eContainer(), r.getName()));
			g.getPhysicalVolumes().add(volume);
		}));
	}
}
