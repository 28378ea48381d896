package org.clusterwright.core.editing.nativeedit;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.config.Lifting;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * A change of the statement that owns a fact.
 *
 * @param hasConsequences whether it may also change what the user left alone, as a rename does
 */
record OwnerEdit(String description, boolean hasConsequences, Consumer<Cluster> change) {
	/** The change can be made in any parse of the element's text. */
	@SuppressWarnings("unchecked")
	static <T extends EObject> OwnerEdit of(T element, String what, Consumer<T> change) {
		String fragment = element.eResource().getURIFragment(element);
		return new OwnerEdit(DesignWords.title(element) + ": " + what, false,
				design -> change.accept((T) design.eResource().getEObject(fragment)));
	}

	OwnerEdit withConsequences() {
		return new OwnerEdit(description, true, change);
	}

	/** Empty if the change is refused, or changes nothing. */
	Optional<String> appliedTo(ClusterLanguage language, String text) {
		return new ClusterEditor(language).edit(text, change) instanceof EditResult.Edited edited
				&& !edited.replacements().isEmpty() ? Optional.of(Replacement.apply(text, edited.replacements()))
						: Optional.empty();
	}

	/** Sets the parameter for a native name, if the block has one and it takes the value. */
	static Stream<OwnerEdit> setting(Block block, String name, String value) {
		return Stacks.catalog(block).specs(block).stream().filter(spec -> isFor(spec, name))
				.flatMap(spec -> Lifting.designText(spec.type(), value).stream().map(
						text -> of(block, spec.key() + " " + text, same -> Parameters.set(same, spec.key(), text))));
	}

	/** The same for a section, which the design need not have yet. */
	static Stream<OwnerEdit> inSection(Cluster design, String section, String name, String value) {
		return Stacks.catalog(design).named(section).stream().filter(spec -> isFor(spec, name))
				.flatMap(spec -> Lifting.designText(spec.type(), value).stream()
						.map(text -> new OwnerEdit(section + ": " + spec.key() + " " + text, false,
								same -> Parameters.set(Parameters.section(same, section), spec.key(), text))));
	}

	private static boolean isFor(SettingSpec spec, String name) {
		return spec.key().equals(name) || Parameter.nativeName(spec.key()).equals(name);
	}

	/** Removes the parameter that a value comes from. */
	static Stream<OwnerEdit> unsetting(Origin origin) {
		return Stream.of(origin.element()).filter(source -> source instanceof Setting || source instanceof Option)
				.map(source -> of(source, "removed", EcoreUtil::remove));
	}

	/** The new name must not be taken. */
	static OwnerEdit rename(Named element, String name) {
		return of(element, "renamed to " + name, same -> Renames.rename(same, name)).withConsequences();
	}

	static OwnerEdit rename(EffectiveCluster cluster, Node node, String hostName) {
		return rename(node, withoutDomain(cluster, hostName));
	}

	static String withoutDomain(EffectiveCluster cluster, String hostName) {
		return cluster.domain().map(domain -> hostName.replaceFirst(Pattern.quote("." + domain.value()) + "$", ""))
				.orElse(hostName);
	}
}
