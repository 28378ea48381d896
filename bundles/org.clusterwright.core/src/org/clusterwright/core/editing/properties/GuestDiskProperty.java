package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;

/** What a guest's disk is on: a logical volume by its name, or {@code resource NAME}. */
public record GuestDiskProperty() implements Property {
	private static final String PREFIX = "resource ";
	private static final ReferenceProperty VOLUME = ReferenceProperty.required(Literals.GUEST_DISK__VOLUME);
	private static final ReferenceProperty RESOURCE = ReferenceProperty.required(Literals.GUEST_DISK__RESOURCE);

	private static ReferenceProperty of(EObject owner) {
		return owner.eIsSet(RESOURCE.feature()) ? RESOURCE : VOLUME;
	}

	private static ReferenceProperty of(String text) {
		return text.strip().startsWith(PREFIX) ? RESOURCE : VOLUME;
	}

	private static String name(String text) {
		return text.strip().replaceFirst("^" + PREFIX, "");
	}

	@Override
	public Optional<String> written(EObject owner) {
		return RESOURCE.written(owner).map(name -> PREFIX + name).or(() -> VOLUME.written(owner));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return written(owner).map(text -> Effective.set(text, owner, of(owner).feature()));
	}

	@Override
	public void write(EObject owner, String text) {
		of(text).write(owner, name(text));
		owner.eUnset((of(text) == VOLUME ? RESOURCE : VOLUME).feature());
	}

	@Override
	public void erase(EObject owner) {
		of(owner).erase(owner);
	}

	@Override
	public boolean isOptional() {
		return false;
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return of(text).complaint(owner, name(text));
	}

	@Override
	public List<Region> regions(EObject owner) {
		return of(owner).regions(owner);
	}

	@Override
	public String help(EObject owner) {
		return VOLUME.help(owner);
	}

	@Override
	public List<String> choices(EObject owner) {
		return Stream.concat(VOLUME.choices(owner).stream(), RESOURCE.choices(owner).stream().map(name -> PREFIX + name)).toList();
	}
}
