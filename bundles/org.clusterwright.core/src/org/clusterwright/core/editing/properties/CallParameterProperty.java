package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.facts.FenceFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** A parameter of a call of a fence device; what the call does not say is the device's, else the agent's own. */
public record CallParameterProperty(String key, Set<Code> codes) implements Property {
	public CallParameterProperty {
		Objects.requireNonNull(key);
		codes = Set.copyOf(codes);
	}

	public static CallParameterProperty of(String key) {
		return new CallParameterProperty(key, Set.of());
	}

	public CallParameterProperty about(Code... more) {
		return new CallParameterProperty(key, Set.of(more));
	}

	private Optional<Setting> setting(EObject owner) {
		return owner instanceof FenceCall call ? call.getParameters().stream().filter(s -> current(owner).equals(Stacks.fenceWords(owner).current(s.getKey()))).findFirst() : Optional.empty();
	}

	/** The parameter's name on the design's stack; the design may still use an older one. */
	private String current(EObject owner) {
		return Stacks.fenceWords(owner).current(key);
	}

	static Optional<FenceDevice> device(EObject owner) {
		return owner instanceof FenceCall call ? Optional.ofNullable(call.getDevice()) : Optional.empty();
	}

	private Optional<SettingSpec> spec(EObject owner) {
		return device(owner).flatMap(d -> Stacks.catalog(d).spec(d, key));
	}

	@Override
	public Optional<String> written(EObject owner) {
		return setting(owner).flatMap(s -> s.getValues().stream().findFirst()).map(TypedText::of);
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		Optional<Setting> own = setting(owner);
		if (own.isPresent()) {
			return written(owner).map(t -> Effective.set(t, own.get(), DesignPackage.Literals.SETTING__VALUES));
		}
		Optional<Setting> devices = device(owner).flatMap(d -> Settings.find(d, current(d)).or(() -> Settings.find(d, key)));
		return devices.flatMap(s -> s.getValues().stream().findFirst().map(v -> Effective.set(TypedText.of(v), s, DesignPackage.Literals.SETTING__VALUES)))
				.or(() -> spec(owner).flatMap(s -> s.defaultText().map(d -> Effective.byDefault(d, owner, s.source()))));
	}

	@Override
	public void write(EObject owner, String typed) {
		String text = SizeInput.respell(spec(owner), typed.strip());
		complaint(owner, text).ifPresent(c -> {
			throw new RefusedEdit(c);
		});
		Parameters.set((FenceCall) owner, setting(owner).map(Setting::getKey).orElse(current(owner)), TypedText.value(text.strip()));
		device(owner).ifPresent(device -> handDown(device, text.strip()));
	}

	/** A device's value would override a different one of a call, so it moves to the calls that have none. */
	private void handDown(FenceDevice device, String own) {
		Settings.find(device, current(device)).or(() -> Settings.find(device, key)).filter(s -> !s.getValues().stream().map(TypedText::of).toList().equals(List.of(own))).ifPresent(common -> {
			List<FenceCall> calls = new ArrayList<>();
			EcoreUtil.getRootContainer(device).eAllContents().forEachRemaining(e -> {
				if (e instanceof FenceCall call && call.getDevice() == device && setting(call).isEmpty()) {
					calls.add(call);
				}
			});
			calls.forEach(call -> call.getParameters().add(EcoreUtil.copy(common)));
			device.getStatements().remove(common);
		});
	}

	@Override
	public void erase(EObject owner) {
		setting(owner).ifPresent(s -> ((FenceCall) owner).getParameters().remove(s));
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return ParameterSpecs.complaint(spec(owner), SizeInput.respell(spec(owner), text.strip()));
	}

	@Override
	public List<Region> regions(EObject owner) {
		return setting(owner).flatMap(Regions::of).stream().toList();
	}

	@Override
	public String help(EObject owner) {
		return spec(owner).isEmpty() ? key + "\nThe fence agent of the selected call does not take this parameter." : ParameterSpecs.help(key, spec(owner));
	}

	@Override
	public List<String> choices(EObject owner) {
		if (key.equals("action")) {
			return device(owner).flatMap(FenceFacts::agent).map(FenceAgent::actions).orElse(List.of());
		}
		return ParameterSpecs.choices(spec(owner), written(owner));
	}
}
