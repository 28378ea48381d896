package org.clusterwright.dsl.validation;

import com.google.inject.Inject;
import com.google.inject.Injector;
import java.lang.reflect.Method;
import java.util.Set;

import org.clusterwright.model.catalog.StackName;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator;
import org.eclipse.xtext.validation.ComposedChecks;

/** The rules of the language, one class a theme. Those of a stack alone are in a package of their own. */
@ComposedChecks(validators = { NameChecks.class, ParameterChecks.class, NetworkChecks.class, InterfaceChecks.class, BondChecks.class, HardwareChecks.class,
		QuorumChecks.class, HeuristicChecks.class, FenceDeviceChecks.class, FenceMethodChecks.class, FenceTargetChecks.class, StorageFenceChecks.class, StorageChecks.class, DeviceChecks.class,
		StableNameChecks.class, LetterCaseChecks.class, ServiceDataChecks.class, ProxyChecks.class, AddressPlaceholderChecks.class,
		BackingVolumeChecks.class, DrbdLinkChecks.class, FirstStartChecks.class,
		DrbdChecks.class, DrbdOptionChecks.class, DrbdSafetyChecks.class, ReplicationLinkChecks.class, VolumeChecks.class, GroupLockChecks.class, FileSystemChecks.class, GuestChecks.class, GuestStateChecks.class, UnfinishedChecks.class, ServiceChecks.class, PlacementChecks.class, ResourceOrderChecks.class,
		ResourceChecks.class, ResourceValueChecks.class, MountChecks.class, FloatingAddressChecks.class, RawChecks.class, ShellSafetyChecks.class,
		RoutedNetworkChecks.class, HypervisorChecks.class, IpVersionChecks.class, TimingChecks.class, SharedDiskChecks.class, IscsiTargetChecks.class, ClientChecks.class,
		OverrideChecks.class })
public class ClusterDslValidator extends AbstractClusterDslValidator {
	@Inject
	private Injector injector;
	private RuleRunner runner;

	/** For callers of EMF's diagnostician. The language itself goes through {@link #runner}. */
	@Override
	protected MethodWrapper createMethodWrapper(AbstractDeclarativeValidator rules, Method rule) {
		ForStack mark = rules.getClass().getAnnotation(ForStack.class);
		return new MethodWrapper(rules, rule) {
			@Override
			public void invoke(State state) {
				if (mark == null || !(rules instanceof DslChecks checks)
						|| stacks(mark).contains(checks.effective(state.currentObject).stack().name())) {
					super.invoke(state);
				}
			}
		};
	}

	synchronized RuleRunner runner() {
		if (runner == null) {
			runner = new RuleRunner(this, injector);
		}
		return runner;
	}

	/** Collects the rules now, which the first validation would do otherwise. For any thread. */
	public void prepare() {
		runner().prepare();
	}

	/** The stacks whose designs the marked rules judge. */
	public static Set<StackName> stacks(ForStack mark) {
		return RuleRunner.stacks(mark.value(), mark.family());
	}
}
