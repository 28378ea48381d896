package org.clusterwright.dsl.validation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import java.util.concurrent.ConcurrentHashMap;
import org.clusterwright.model.catalog.StackName;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator;
import org.eclipse.xtext.validation.Check;
import org.eclipse.xtext.validation.CheckType;
import org.eclipse.xtext.validation.ComposedChecks;

/** The rules of the language, one class a theme. Those of a stack alone are in a package of their own. */
@ComposedChecks(validators = { NameChecks.class, ParameterChecks.class, NetworkChecks.class, InterfaceChecks.class, BondChecks.class, HardwareChecks.class,
		QuorumChecks.class, HeuristicChecks.class, FenceDeviceChecks.class, FenceMethodChecks.class, FenceTargetChecks.class, StorageFenceChecks.class, StorageChecks.class, DeviceChecks.class,
		StableNameChecks.class, LetterCaseChecks.class,
		DrbdChecks.class, DrbdOptionChecks.class, DrbdSafetyChecks.class, ReplicationLinkChecks.class, VolumeChecks.class, GroupLockChecks.class, FileSystemChecks.class, GuestChecks.class, ServiceChecks.class, PlacementChecks.class, ResourceOrderChecks.class,
		ResourceChecks.class, ResourceValueChecks.class, MountChecks.class, FloatingAddressChecks.class, RawChecks.class, ShellSafetyChecks.class,
		RoutedNetworkChecks.class, HypervisorChecks.class, IpVersionChecks.class, TimingChecks.class, SharedDiskChecks.class, ClientChecks.class })
public class ClusterDslValidator extends AbstractClusterDslValidator {
	private final Map<Class<?>, List<MethodWrapper>> rulesByType = new ConcurrentHashMap<>();

	@Override
	protected MethodWrapper createMethodWrapper(AbstractDeclarativeValidator rules, Method rule) {
		return new Rule(rules, rule);
	}

	@Override
	protected List<MethodWrapper> getMethodsForType(EObject element) {
		List<MethodWrapper> known = rulesByType.get(element.getClass());
		if (known == null) {
			known = super.getMethodsForType(element);
			rulesByType.put(element.getClass(), known);
		}
		return known;
	}

	/** Keeps each thread's state between calls. Setting and removing it, as Xtext does, takes longer than most rules. */
	private static final class Rule extends MethodWrapper {
		private final StateAccess states;
		private final CheckType type;
		/** Null if the rule is for every stack. */
		private final Set<StackName> stacks;

		Rule(AbstractDeclarativeValidator rules, Method method) {
			super(rules, method);
			ForStack mark = rules.getClass().getAnnotation(ForStack.class);
			stacks = mark != null && rules instanceof DslChecks ? stacks(mark) : null;
			states = rules.setMessageAcceptor(rules.getMessageAcceptor());
			type = method.getAnnotation(Check.class).value();
			method.setAccessible(true);
		}

		@Override
		public void invoke(State shared) {
			if (!shared.checkMode.shouldCheck(type) || stacks != null && !stacks.contains(stack(shared))) {
				return;
			}
			State own = states.getState();
			own.chain = shared.chain;
			own.context = shared.context;
			own.currentObject = shared.currentObject;
			own.checkMode = shared.checkMode;
			own.currentMethod = getMethod();
			own.currentCheckType = type;
			own.hasErrors = false;
			try {
				getMethod().invoke(getInstance(), shared.currentObject);
			} catch (InvocationTargetException e) {
				handleInvocationTargetException(e.getTargetException(), own);
			} catch (IllegalAccessException e) {
				throw new IllegalStateException(e);
			} finally {
				shared.hasErrors |= own.hasErrors;
				// Or the thread would keep the design in memory.
				own.chain = null;
				own.context = null;
				own.currentObject = null;
			}
		}

		/** One lookup for the hundreds of rules that judge an element. */
		private Object stack(State shared) {
			Object stack = shared.context.get(StackName.class);
			if (stack == null) {
				stack = ((DslChecks) getInstance()).effective(shared.currentObject).stack().name();
				shared.context.put(StackName.class, stack);
			}
			return stack;
		}
	}

	/** Collects the rules now, which the first validation would do otherwise. For any thread. */
	public void prepare() {
		initializeCheckMethods();
	}

	/** The stacks whose designs the marked rules judge. */
	public static Set<StackName> stacks(ForStack mark) {
		Set<StackName> stacks = EnumSet.noneOf(StackName.class);
		stacks.addAll(List.of(mark.value()));
		List.of(mark.family()).forEach(family -> stacks.addAll(family.stacks()));
		return stacks;
	}
}
