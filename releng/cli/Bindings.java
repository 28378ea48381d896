import com.google.common.util.concurrent.ExecutionError;
import com.google.inject.Binding;
import com.google.inject.ConfigurationException;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.MembersInjector;
import com.google.inject.Scopes;
import com.google.inject.Stage;
import com.google.inject.spi.ConstructorBinding;
import com.google.inject.spi.ConvertedConstantBinding;
import com.google.inject.spi.DefaultBindingScopingVisitor;
import com.google.inject.spi.Dependency;
import com.google.inject.spi.InjectionPoint;
import com.google.inject.spi.InstanceBinding;
import com.google.inject.spi.LinkedKeyBinding;
import com.google.inject.spi.ProviderBinding;
import com.google.inject.spi.ProviderInstanceBinding;
import com.google.inject.spi.ProviderKeyBinding;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.clusterwright.dsl.ClusterDslRuntimeModule;
import org.clusterwright.dsl.ide.ClusterDslIdeSetup;

/**
 * Records how Guice would create each class of the language, for {@link RecordedInjector}. The table is sorted and tab-separated:
 *
 * <pre>
 * KEY     singleton|each  KIND  DETAIL
 * #CLASS  MEMBER...       a field is "OWNER NAME KEY", a method or constructor "OWNER NAME [TYPE KEY]..."
 * ?CLASS  KEY             a module binds this class
 * !eager  KEY...
 * </pre>
 */
final class Bindings {
	private static final Set<Key<?>> BUILT_IN = Set.of(Key.get(Stage.class), Key.get(Logger.class));

	private final Injector guice = new ClusterDslIdeSetup().createInjectorAndDoEMFRegistration();
	private final Map<String, String> rows = new TreeMap<>();
	private final Map<Object, Object> compared = new IdentityHashMap<>();

	/** The table. Fails unless it builds the same objects as Guice for every binding of the modules. */
	String record(Collection<String> classes) throws ReflectiveOperationException {
		List<Key<?>> bound = guice.getBindings().keySet().stream().filter(k -> !BUILT_IN.contains(k)).toList();
		bound.forEach(k -> rows.put(RecordedInjector.BOUND + k.getTypeLiteral().getRawType().getName(), key(k)));
		rows.put(RecordedInjector.EAGER, bound.stream().filter(this::isEager).map(this::key).collect(Collectors.joining("\t")));
		for (String name : classes) {
			try {
				Class<?> type = Class.forName(name, false, Bindings.class.getClassLoader());
				members(type);
				key(Key.get(type));
			} catch (LinkageError | TypeNotPresentException | ConfigurationException e) {
				// It needs a library that we do not ship, so Guice could not create it either.
			}
		}
		String table = rows.entrySet().stream().map(r -> r.getKey() + "\t" + r.getValue() + "\n").collect(Collectors.joining());
		Injector recorded = new RecordedInjector(table);
		for (Key<?> key : bound) {
			compare(RecordedInjector.name(key), guice.getInstance(key), recorded.getInstance(key));
		}
		return table;
	}

	private boolean isEager(Key<?> key) {
		Binding<?> binding = guice.getBinding(key);
		return !(binding instanceof InstanceBinding) && binding.acceptScopingVisitor(new DefaultBindingScopingVisitor<Boolean>() {
			@Override
			public Boolean visitEagerSingleton() {
				return true;
			}
		}) != null;
	}

	private boolean isBound(Key<?> key) {
		try {
			return guice.getBinding(key) != null;
		} catch (ConfigurationException | ExecutionError e) {
			return false;
		}
	}

	/** Records a key and its dependencies, and returns its name. */
	private String key(Key<?> key) {
		String name = RecordedInjector.name(key);
		if (!rows.containsKey(name) && isBound(key)) {
			Binding<?> binding = guice.getBinding(key);
			rows.put(name, "");
			rows.put(name, (Scopes.isSingleton(binding) ? "singleton\t" : "each\t") + recipe(binding));
		}
		return name;
	}

	private String recipe(Binding<?> binding) {
		Class<?> type = binding.getKey().getTypeLiteral().getRawType();
		return type == Injector.class ? "injector\t-" : type == MembersInjector.class ? "members\t-" : switch (binding) {
			case ConstructorBinding<?> b -> {
				members(b.getConstructor().getMember().getDeclaringClass());
				yield "new\t" + member(b.getConstructor());
			}
			case LinkedKeyBinding<?> b -> "link\t" + key(b.getLinkedKey());
			case ProviderBinding<?> b -> "provider\t" + key(b.getProvidedKey());
			case ProviderKeyBinding<?> b -> "provided\t" + key(b.getProviderKey());
			case ConvertedConstantBinding<?> b -> instance(type, b.getValue());
			case InstanceBinding<?> b -> instance(type, b.getInstance());
			case ProviderInstanceBinding<?> b -> {
				String provider = RecordedInjector.name(b.getKey()) + "/provider";
				rows.put(provider, "singleton\t" + instance(type, b.getUserSuppliedProvider()));
				yield "provided\t" + provider;
			}
			default -> "unknown\t" + binding.getClass();
		};
	}

	/** Where an object that a module supplies can be had again. */
	private String instance(Class<?> type, Object value) {
		if (value instanceof String || value instanceof Boolean) {
			return (value instanceof String ? "string\t" : "boolean\t") + value;
		}
		try {
			for (Field field : type.getFields()) {
				if (field.getName().equals("INSTANCE") && field.get(null) == value) {
					return "field\t" + type.getName() + " INSTANCE";
				}
			}
			for (Method method : ClusterDslRuntimeModule.class.getMethods()) {
				if (method.getName().matches("(bind|provide).*") && method.getGenericReturnType().getTypeName().contains(type.getName())
						&& value.getClass().isInstance(method.invoke(new ClusterDslRuntimeModule()))) {
					return "module\t" + ClusterDslRuntimeModule.class.getName() + " " + method.getName();
				}
			}
		} catch (ReflectiveOperationException e) {
			throw new IllegalStateException(e);
		}
		return "unknown\t" + value.getClass();
	}

	private void members(Class<?> type) {
		List<String> members = new ArrayList<>();
		for (InjectionPoint point : type.isInterface() ? Set.<InjectionPoint>of() : InjectionPoint.forInstanceMethodsAndFields(type)) {
			if (!point.isOptional() || point.getDependencies().stream().allMatch(d -> isBound(d.getKey()))) {
				members.add(member(point));
			}
		}
		if (!members.isEmpty()) {
			rows.put(RecordedInjector.MEMBERS + type.getName(), String.join("\t", members));
		}
	}

	private String member(InjectionPoint point) {
		StringBuilder text = new StringBuilder(point.getMember().getDeclaringClass().getName() + " " + point.getMember().getName());
		for (Dependency<?> dependency : point.getDependencies()) {
			if (point.getMember() instanceof Executable call) {
				text.append(' ').append(call.getParameterTypes()[dependency.getParameterIndex()].getName());
			}
			text.append(' ').append(key(dependency.getKey()));
		}
		return text.toString();
	}

	/** The same classes in all injected fields, shared in the same way. */
	private void compare(String path, Object expected, Object actual) throws IllegalAccessException {
		if (expected == actual || expected != null && (expected.equals(actual) || actual != null && expected.getClass().getName().startsWith("com.google.inject."))) {
			return;
		}
		Object earlier = compared.putIfAbsent(expected, actual);
		if (expected == null || actual == null || expected.getClass() != actual.getClass() || earlier != null && earlier != actual) {
			throw new IllegalStateException(path + ": Guice injects " + expected + ", the recorded injector " + actual);
		}
		for (InjectionPoint point : earlier == null ? InjectionPoint.forInstanceMethodsAndFields(expected.getClass()) : Set.<InjectionPoint>of()) {
			if (point.getMember() instanceof Field field) {
				field.setAccessible(true);
				compare(path + "." + field.getName(), field.get(expected), field.get(actual));
			}
		}
	}
}
