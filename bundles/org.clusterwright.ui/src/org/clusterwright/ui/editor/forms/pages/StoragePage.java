package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.DISK__LABEL;
import static org.clusterwright.model.design.DesignPackage.Literals.DISK__SECTOR_SIZE;
import static org.clusterwright.model.design.DesignPackage.Literals.HARDWARE_RAID;
import static org.clusterwright.model.design.DesignPackage.Literals.HARDWARE_RAID__LEVEL;
import static org.clusterwright.model.design.DesignPackage.Literals.HARDWARE_RAID__MEMBERS;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__ALIGNMENT;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__AMOUNT;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__BOOT;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__FILE_SYSTEM;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__KIND;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__LABEL;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__MOUNT_POINT;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__NUMBER;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__START;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__SWAP;
import static org.clusterwright.model.design.DesignPackage.Literals.PARTITION__TYPE_CODE;
import static org.clusterwright.model.design.DesignPackage.Literals.RAID_ARRAY__FILE_SYSTEM;
import static org.clusterwright.model.design.DesignPackage.Literals.RAID_ARRAY__LEVEL;
import static org.clusterwright.model.design.DesignPackage.Literals.RAID_ARRAY__MEMBERS;
import static org.clusterwright.model.design.DesignPackage.Literals.RAID_ARRAY__MOUNT_POINT;
import static org.clusterwright.model.design.DesignPackage.Literals.RAID_ARRAY__SWAP;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.AmountProperty;
import org.clusterwright.core.editing.properties.ChildProperty;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.WordProperty;
import org.clusterwright.core.editing.properties.WordsProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.editor.forms.CopyText;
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
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.jface.viewers.LabelProvider;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.dialogs.ElementListSelectionDialog;

/** Disks and software RAID, their partitions drawn to scale, and the sums behind each partition's place. */
public final class StoragePage extends DesignFormPage {
	private Outline outline;
	private DiskBar bar;
	private CopyText sums;

	public StoragePage(FormHost editor) {
		super(editor, FormArea.STORAGE, FormMessages.storage_title);
	}

	@Override
	protected void fill(Composite body) {
		outline = outline(body, row -> row.eContents().stream().filter(Partition.class::isInstance).toList());
		outline.labels(this::title);
		outline.heading(OutlineMessages.disks, s -> StorageFacts.all(s.cluster())).table("disks", Additions.NAME,
				ElementColumn.shown(FormMessages.storage_columnNodes, 12, StorageFacts::nodes),
				ElementColumn.shown(FormMessages.storage_columnSize, 10, e -> shown(e, c -> StorageFacts.size(c, e)
				.map(v -> v.value().replaceFirst(",.*", "")))))
				.whenEmpty(FormMessages.storage_noDisks);
		bar = new DiskBar(outline.form(FormMessages.storage_bar, FormEdits::diskOf), "bar", this::select);
		partitions(outline.form(FormMessages.storage_partitions, row -> FormEdits.diskOf(row).filter(row::equals)));
		disk(outline.form(FormMessages.storage_disk, Disk.class));
		FormSection array = outline.form(FormMessages.storage_array, RaidArray.class);
		array(array);
		new OptionTable(array, "array-parameters", 5, false, o -> ParameterRow.of((RaidArray) o, Set.of()));
		partition(outline.form(FormMessages.storage_partition, Partition.class));
		FormSection arithmetic = outline.form(FormMessages.storage_sums, Partition.class).folded();
		arithmetic.fact("end", FormMessages.storage_end, StorageFacts::end);
		arithmetic.fact("alignment", FormMessages.storage_alignment, StorageFacts::alignment);
		sums = new CopyText(arithmetic, "sums", 6);
		targets();
		outline.actions().button("own", FormMessages.storage_own, e -> e.filter(d -> !without(d).isEmpty()).isPresent(),
				this::own);
		Additions.fill(outline);
	}

	private void targets() {
		ElementColumn portals = ElementColumn.of(FormMessages.storage_portals, 24, SettingProperty.of(IscsiTargets.PORTALS));
		outline.heading(FormMessages.storage_targets, IscsiTarget.class).unlessEmpty().table("targets", Additions.NAME, portals);
		FormSection section = outline.form(FormMessages.storage_target, IscsiTarget.class);
		section.text("target-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("iqn", FormMessages.storage_iqn, SettingProperty.of(IscsiTargets.IQN));
		section.text("portals", FormMessages.storage_portalList, SettingProperty.of(IscsiTargets.PORTALS));
		section.text("chap-user", FormMessages.storage_chapUser, SettingProperty.of(IscsiTargets.USER));
		section.text("chap-password", FormMessages.storage_chapPassword, SettingProperty.of(IscsiTargets.PASSWORD));
		section.text("mutual-user", FormMessages.storage_mutualUser, SettingProperty.of(IscsiTargets.MUTUAL + IscsiTargets.USER));
		section.text("mutual-password", FormMessages.storage_mutualPassword, SettingProperty.of(IscsiTargets.MUTUAL + IscsiTargets.PASSWORD));
		section.text("ping", FormMessages.storage_ping, SettingProperty.of(IscsiTargets.PING));
		section.text("timeout", FormMessages.storage_timeout, SettingProperty.of(IscsiTargets.TIMEOUT));
	}

	@Override
	protected void refreshed(FormState state) {
		Optional<PlannedDisk> planned = selectedDisk().flatMap(d -> StorageFacts.planned(state.effective(), d));
		Optional<Partition> partition = outline.around(Partition.class);
		bar.show(planned, planned.map(d -> StorageFacts.wholeUse(state.effective(), d)).orElse(""), partition,
				state.isWritable());
		sums.show(partition.map(p -> StorageFacts.arithmetic(state.effective(), p)).orElse(""));
	}

	private Optional<Block> selectedDisk() {
		return outline.tree().selectedElement().flatMap(FormEdits::diskOf);
	}

	private String title(EObject row) {
		return row instanceof Partition || !(row.eContainer() instanceof Node) ? "" : ElementNames.withNode(row);
	}

	private <T> String shown(EObject element, Function<EffectiveCluster, Optional<T>> value) {
		return state().flatMap(s -> value.apply(s.effective())).map(String::valueOf).orElse("");
	}

	/** The nodes that have no disk of their own by the name of one of all nodes. */
	private List<String> without(EObject common) {
		return common instanceof Disk d && state().isPresent() && d.eContainer() == state().get().cluster()
				? Statements.all(state().get().cluster(), Node.class).stream().filter(n -> Statements.all(n, Disk.class).stream().noneMatch(o -> String.valueOf(d.getName()).equals(o.getName())))
						.map(Node::getName).toList()
				: List.of();
	}

	/** Asks for a node, and gives it a block of its own of the selected disk. */
	private void own() {
		Disk common = selectedDisk().filter(Disk.class::isInstance).map(Disk.class::cast).orElse(null);
		if (common == null || !isWritable()) {
			return;
		}
		String name = common.getName();
		ElementListSelectionDialog list = new ElementListSelectionDialog(outline.tree().control().getShell(),
				new LabelProvider());
		list.setTitle(FormMessages.storage_ownTitle);
		list.setMessage(NLS.bind(FormMessages.storage_ownAsk, name));
		list.setElements(without(common).toArray());
		list.setMultipleSelection(false);
		if (list.open() != Window.OK || !(list.getFirstResult() instanceof String chosen)) {
			return;
		}
		AtomicReference<ElementPath> made = new AtomicReference<>();
		edit(cluster -> Statements.all(cluster, Node.class).stream().filter(n -> chosen.equals(n.getName())).findFirst().ifPresent(n -> made.set(ElementPath.of(StorageEdits.own(n, name)))),
				result -> {
					if (told(result) && made.get() != null) {
						outline.tree().select(made.get());
					}
				});
	}

	private static void disk(FormSection section) {
		section.text("disk-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("size", FormMessages.storage_size, new DiskSizeProperty());
		section.fact("disk-bytes", FormMessages.storage_bytes, StorageFacts::size);
		section.fact("disk-free", FormMessages.storage_freeEnd, StorageFacts::free);
		section.choice("label", FormMessages.storage_label, label());
		section.choice("nominal-size", FormMessages.storage_nominalSize,
				SettingProperty.of("nominal-size").derivedBy((c, o) -> Optional.of(PlannedDisk.isNominal((Disk) o))));
		section.text("sector-size", FormMessages.storage_sectorSize,
				FeatureProperty.of(DISK__SECTOR_SIZE).derivedBy((c, o) -> StorageFacts.planned(c, o).map(PlannedDisk::sectorSize)));
		section.text("disk-id", FormMessages.storage_id, SettingProperty.of("id"));
		section.choice("shared", FormMessages.storage_shared, SettingProperty.of("shared").derivedBy((c, o) -> StorageFacts.planned(c, o).map(PlannedDisk::shared)));
		section.where(disk -> EcoreUtil.getRootContainer(disk) instanceof Cluster design && Statements.first(design, IscsiTarget.class).isPresent())
				.choice("target", FormMessages.storage_onTarget, ReferenceProperty.of(Literals.DISK__TARGET));
		section.text("wwid", FormMessages.storage_wwid, SettingProperty.of("wwid"));
		section.text("raid-level", FormMessages.storage_raidLevel, new ChildProperty(HARDWARE_RAID, FeatureProperty.required(HARDWARE_RAID__LEVEL), true));
		section.text("raid-members", FormMessages.storage_raidMembers, new ChildProperty(HARDWARE_RAID, FeatureProperty.of(HARDWARE_RAID__MEMBERS), false));
		section.text("model", FormMessages.storage_model, SettingProperty.of("model"));
		section.text("serial", FormMessages.storage_serial, SettingProperty.of("serial"));
		section.text("geometry", FormMessages.storage_geometry, SettingProperty.of("geometry"));
	}

	private static Property label() {
		return new WordProperty(FeatureProperty.of(DISK__LABEL).derivedBy((c, o) -> StorageFacts.planned(c, o).map(PlannedDisk::label)), o -> List.of("msdos", "gpt"));
	}

	private static void array(FormSection section) {
		section.text("array-name", FormMessages.forms_name, FeatureProperty.name());
		section.choice("level", FormMessages.storage_level, new WordProperty(FeatureProperty.required(RAID_ARRAY__LEVEL), o -> List.of("0", "1", "4", "5", "6", "10")));
		section.text("members", FormMessages.storage_members, new WordsProperty(RAID_ARRAY__MEMBERS));
		section.check("array-swap", FormMessages.storage_swap, FeatureProperty.of(RAID_ARRAY__SWAP));
		section.text("array-mount", FormMessages.storage_mount, FeatureProperty.of(RAID_ARRAY__MOUNT_POINT));
		section.text("array-fs", FormMessages.storage_fs, FeatureProperty.of(RAID_ARRAY__FILE_SYSTEM));
		section.fact("array-bytes", FormMessages.storage_bytes, StorageFacts::size);
		section.fact("array-free", FormMessages.storage_freeEnd, StorageFacts::free);
	}

	/** A partition is selected by its place, since numbers may change with it. */
	private void select(Partition partition) {
		outline.tree().select(ElementPath.of(partition));
	}

	private void partitions(FormSection section) {
		section.table("partitions", Partition.class, ElementColumn.shown(FormMessages.storage_partition, 10,
				ElementNames::name),
				ElementColumn.of(FormMessages.storage_columnAmount, 11, amount()),
				ElementColumn.shown(OutlineMessages.actualSize, 9, e -> shown(e, c -> StorageFacts.partitionSize(c, e).map(v -> v.value().replaceFirst(",.*", "")))),
				ElementColumn.shown(FormMessages.storage_columnUse, 12, e -> state()
				.map(s -> StorageFacts.use(s.effective(), e)).orElse("")))
				.whenEmpty(FormMessages.storage_noPartitions);
	}

	private static Property amount() {
		return AmountProperty.of(PARTITION__AMOUNT, PercentBase.REST, PercentBase.DISK);
	}

	private static Property start() {
		return FeatureProperty.of(PARTITION__START).derivedBy(StorageFacts::start);
	}

	private static Derivation planned(Function<PlannedPartition, Effective<?>> value) {
		return (c, o) -> StorageFacts.partition(c, o).map(value);
	}

	private boolean isGpt() {
		return state().flatMap(s -> selectedDisk().flatMap(d -> StorageFacts.planned(s.effective(), d)))
				.filter(PlannedDisk::isGpt).isPresent();
	}

	private void partition(FormSection section) {
		section.text("amount", FormMessages.storage_amount, amount());
		section.fact("partition-size", FormMessages.storage_bytes, StorageFacts::partitionSize);
		section.fact("partition-use", OutlineMessages.usedFor, (c, o) -> Optional.of(StorageFacts.use(c, o))
				.filter(use -> !use.isEmpty()).map(use -> Effective.derived(use, o, "the design's storage")));
		section.fact("partition-path", OutlineMessages.partitionPath, StorageFacts::device);
		section.text("mount", FormMessages.storage_mount, FeatureProperty.of(PARTITION__MOUNT_POINT));
		section.text("fs", FormMessages.storage_fs, FeatureProperty.of(PARTITION__FILE_SYSTEM));
		section.text("number", FormMessages.storage_number, FeatureProperty.required(PARTITION__NUMBER));
		section.where(p -> !isGpt() || p.eIsSet(PARTITION__KIND)).choice("kind", FormMessages.storage_kind, FeatureProperty.of(PARTITION__KIND)
				.derivedBy(planned(p -> p.design().getKind() == p.kind() ? Effective.set(p.kind().getLiteral(), p.design(), PARTITION__KIND)
						: Effective.derived(p.kind().getLiteral(), p.design(), "the partition's number"))));
		section.text("start", FormMessages.storage_start, start());
		section.text("align", FormMessages.storage_align, FeatureProperty.of(PARTITION__ALIGNMENT));
		section.text("type", FormMessages.storage_type, FeatureProperty.of(PARTITION__TYPE_CODE).derivedBy(planned(p -> p.typeCode().map(StorageFacts::typeName))));
		section.check("boot", FormMessages.storage_boot, FeatureProperty.of(PARTITION__BOOT));
		section.check("swap", FormMessages.storage_swap, FeatureProperty.of(PARTITION__SWAP));
		section.text("partition-label", FormMessages.storage_partitionLabel, FeatureProperty.of(PARTITION__LABEL));
		section.text("note", FormMessages.storage_note, SettingProperty.of("note"));
	}
}
