package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.core.editing.properties.SettingProperty.of;
import static org.clusterwright.model.design.DesignPackage.Literals.LOGICAL_VOLUME__AMOUNT;
import static org.clusterwright.model.design.DesignPackage.Literals.LOGICAL_VOLUME__FILE_SYSTEM;
import static org.clusterwright.model.design.DesignPackage.Literals.LOGICAL_VOLUME__GFS2;
import static org.clusterwright.model.design.DesignPackage.Literals.LOGICAL_VOLUME__MOUNT_POINT;
import static org.clusterwright.model.design.DesignPackage.Literals.VOLUME_GROUP__LOCAL;
import static org.clusterwright.model.design.DesignPackage.Literals.VOLUME_GROUP__PREFERS;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.editing.facts.ConfiguredResources;
import org.clusterwright.core.editing.facts.VolumeFacts;
import org.clusterwright.core.editing.properties.AmountProperty;
import org.clusterwright.core.editing.properties.ContainedNameProperty;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.PhysicalVolumeProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGfs2;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.editor.forms.ConfiguredNote;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Composite;

/** Volume groups with what they lie on and the volumes in them, GFS2, and what lvm.conf says. */
public final class VolumesPage extends DesignFormPage {
	private static final Set<String> GROUP_FIELDS = Set.of("clustered", "extent-size");
	private static final Set<String> VOLUME_FIELDS = Set.of("journals", "lock-protocol", "lock-table", "mounted-by", "mount-options");

	public VolumesPage(FormHost editor) {
		super(editor, FormArea.VOLUMES, FormMessages.volumes_title);
	}

	@Override
	protected void fill(Composite body) {
		Outline outline = outline(body, VolumesPage::children);
		Property device = new PhysicalVolumeProperty();
		ElementColumn size = ElementColumn.shown(OutlineMessages.actualSize, 13,
				e -> shown(s -> VolumeFacts.size(s.effective(), e)));
		ElementColumn use = ElementColumn.shown(FormMessages.volumes_columnUse, 20,
				e -> shown(s -> VolumeFacts.use(s.effective(), e)));
		ElementColumn amount = ElementColumn.of(FormMessages.volumes_columnAmount, 12, amount());
		new ConfiguredNote(outline.heading(OutlineMessages.groups, VolumeGroup.class)
				.table("groups", Additions.NAME, size, use).whenEmpty(FormMessages.volumes_none),
				ConfiguredResources.Kind.VOLUMES);
		FormSection group = outline.form(FormMessages.volumes_group, VolumeGroup.class);
		group(group);
		group.table("volumes", LogicalVolume.class, Additions.NAME, amount, size, use);
		new OptionTable(group, "group-parameters", 4, false, o -> ParameterRow.of((Block) o, GROUP_FIELDS));
		FormSection volume = outline.form(FormMessages.volumes_volume, LogicalVolume.class);
		volume(volume);
		new OptionTable(volume, "volume-parameters", 5, false, o -> ParameterRow.of((Block) o, VOLUME_FIELDS));
		FormSection physical = outline.form(OutlineMessages.physicalVolume, PhysicalVolume.class);
		physical.text("physical", FormMessages.volumes_device, device);
		physical.fact("physical-size", FormMessages.volumes_size, fact(VolumeFacts::size, "the size of the device"));
		FormSection lvm = outline.heading(FormMessages.volumes_lvm).holding("lvm").section().tall();
		lvm.note(FormMessages.volumes_lvmNote);
		new OptionTable(lvm, "lvm", 6, false, ParameterRow::lvm);
		Additions.fill(outline);
	}

	private String shown(Function<FormState, String> text) {
		return state().map(text).orElse("");
	}

	private static List<EObject> children(EObject element) {
		return element instanceof VolumeGroup g ? Stream.<EObject> concat(g.getPhysicalVolumes().stream(), Statements.all(g, LogicalVolume.class).stream()).toList() : List.of();
	}

	private static Property amount() {
		return AmountProperty.of(LOGICAL_VOLUME__AMOUNT, PercentBase.GROUP, PercentBase.FREE);
	}

	private static void group(FormSection section) {
		section.text("group-name", FormMessages.forms_name, FeatureProperty.name());
		section.choice("prefers", FormMessages.volumes_prefers, ReferenceProperty.of(VOLUME_GROUP__PREFERS));
		section.check("local", FormMessages.volumes_local, FeatureProperty.of(VOLUME_GROUP__LOCAL));
		section.choice("clustered", FormMessages.volumes_clustered, of("clustered").derivedBy((c, o) -> VolumeFacts.group(c, o).map(g -> g.clustered())));
		section.text("extent-size", FormMessages.volumes_extentSize, of("extent-size"));
		section.fact("nodes", FormMessages.volumes_nodes, VolumeFacts::nodes);
		section.fact("group-size", FormMessages.volumes_size, VolumeFacts::groupSize);
	}

	private static Derivation fact(BiFunction<EffectiveCluster, EObject, String> text, String rule) {
		return (c, o) -> Optional.of(text.apply(c, o)).filter(t -> !t.isEmpty()).map(t -> Effective.derived(t, o, rule));
	}

	private static Derivation gfs2(Function<EffectiveGfs2, Effective<?>> value) {
		return (c, o) -> VolumeFacts.volume(c, o).flatMap(v -> v.gfs2()).map(value);
	}

	private static Derivation mount(Function<EffectiveMount, Effective<?>> value) {
		return (c, o) -> VolumeFacts.volume(c, o).flatMap(v -> v.mount()).map(value);
	}

	private static void volume(FormSection section) {
		section.text("volume-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("amount", FormMessages.volumes_amount, amount());
		section.fact("volume-size", FormMessages.volumes_size, fact(VolumeFacts::size, "its size and the group's"));
		section.fact("volume-use", OutlineMessages.usedFor, fact(VolumeFacts::use, "the design's storage"));
		section.fact("device", FormMessages.volumes_device, (c, o) -> VolumeFacts.volume(c, o).map(v -> v.device()));
		section.text("gfs2", FormMessages.volumes_gfs2, new ContainedNameProperty(LOGICAL_VOLUME__GFS2));
		section.text("fs", FormMessages.volumes_fs, FeatureProperty.of(LOGICAL_VOLUME__FILE_SYSTEM));
		section.text("mount", FormMessages.volumes_mount, FeatureProperty.of(LOGICAL_VOLUME__MOUNT_POINT));
		section.text("mount-options", FormMessages.volumes_mountOptions, of("mount-options").derivedBy(mount(EffectiveMount::options)));
		section.choice("mounted-by", FormMessages.volumes_mountedBy, of("mounted-by").derivedBy(mount(m -> m.owner().map(w -> w.name().toLowerCase(Locale.ROOT)))));
		section.text("journals", FormMessages.volumes_journals, of("journals").derivedBy(gfs2(EffectiveGfs2::journals)));
		section.text("lock-table", FormMessages.volumes_lockTable, of("lock-table").derivedBy(gfs2(EffectiveGfs2::lockTable)));
		section.choice("lock-protocol", FormMessages.volumes_lockProtocol, of("lock-protocol").derivedBy(gfs2(EffectiveGfs2::lockProtocol)));
	}
}
