package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.edits.ReferenceCandidates;
import org.clusterwright.core.editing.edits.VolumeEdits;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What a physical volume is on: a DRBD resource by its name, or a device by its path. */
public record PhysicalVolumeProperty() implements Property {

	@Override
	public Optional<String> written(EObject owner) {
		PhysicalVolume volume = (PhysicalVolume) owner;
		return volume.getResource() == null ? Optional.ofNullable(volume.getDevice())
				: volume.getResource().eIsProxy() ? Regions.words(owner, Literals.PHYSICAL_VOLUME__RESOURCE) : Optional.ofNullable(volume.getResource().getName());
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return written(owner).map(t -> Effective.set(t, owner, ((PhysicalVolume) owner).getDevice() == null ? Literals.PHYSICAL_VOLUME__RESOURCE : Literals.PHYSICAL_VOLUME__DEVICE));
	}

	@Override
	public void write(EObject owner, String text) {
		complaint(owner, text).ifPresent(c -> {
			throw new RefusedEdit(c);
		});
		VolumeEdits.layOn((PhysicalVolume) owner, owner, text.strip());
	}

	@Override
	public void erase(EObject owner) {
		throw new RefusedEdit("A value is required; remove the physical volume instead.");
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return wrong(owner, text.strip());
	}

	static Optional<String> wrong(EObject design, String text) {
		return text.matches("/[^\\s\"]+") || ReferenceCandidates.find(design, Literals.DRBD_RESOURCE, text).isPresent() ? Optional.empty()
				: Optional.of("There is no DRBD resource called '" + text + "'. For a device, enter its path, such as /dev/sda5.");
	}

	@Override
	public List<Region> regions(EObject owner) {
		return Regions.of(owner).stream().toList();
	}

	@Override
	public String help(EObject owner) {
		return FeatureHelp.text("PhysicalVolume").orElse("");
	}

	@Override
	public List<String> choices(EObject owner) {
		List<String> choices = new ArrayList<>(ReferenceCandidates.names(owner, Literals.DRBD_RESOURCE));
		NextFree free = new NextFree((Cluster) EcoreUtil.getRootContainer(owner));
		choices.addAll(free.partitions());
		choices.addAll(free.luns());
		return choices;
	}

	@Override
	public boolean isOptional() {
		return false;
	}
}
