import com.google.inject.Binding;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.MembersInjector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Scope;
import com.google.inject.TypeLiteral;
import com.google.inject.name.Named;
import com.google.inject.spi.Element;
import com.google.inject.spi.InjectionPoint;
import com.google.inject.spi.TypeConverterBinding;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The command line's injector. Guice spends 40 % of a run working out bindings that never change, so {@link Bindings} asks it once, at build time, and this
 * class follows the resulting table.
 */
public final class RecordedInjector implements Injector {
	static final String TABLE = "org/clusterwright/dsl/ide/bindings.txt";
	static final String EAGER = "!eager";
	static final String BOUND = "?";
	static final String MEMBERS = "#";

	/** Implemented by {@link FieldSetters}. */
	public interface Injectable {
		/** Returns false if the field can only be set by reflection. */
		boolean setInjectedField(String owner, String field, Object value);
	}

	private final Map<String, String> lines = new HashMap<>();
	private final Map<String, String[]> rows = new HashMap<>();
	private final Map<String, Object> singletons = new HashMap<>();
	/** Objects whose members are being injected. As in Guice, a circular dependency gets the unfinished object. */
	private final Map<String, Object> unfinished = new HashMap<>();

	RecordedInjector(String table) {
		for (String line : table.split("\n")) {
			lines.put(line.substring(0, line.indexOf('\t')), line);
		}
		String[] eager = row(EAGER);
		for (int i = 1; i < eager.length; i++) {
			get(eager[i]);
		}
	}

	/** Called by ClusterDslIdeSetup. */
	public static Injector create(InputStream table) throws IOException {
		return new RecordedInjector(new String(table.readAllBytes(), StandardCharsets.ISO_8859_1));
	}

	static String name(Key<?> key) {
		String type = key.getTypeLiteral().toString().replace(" ", "");
		return key.getAnnotationType() == null ? type : type + "@" + (key.getAnnotation() instanceof Named named ? named.value() : key.getAnnotationType().getName());
	}

	/** Split on first use, since a run needs few. Empty if there is no such line. */
	private String[] row(String key) {
		return rows.computeIfAbsent(key, k -> lines.containsKey(k) ? lines.get(k).split("\t") : new String[0]);
	}

	private synchronized Object get(String key) {
		Object value = singletons.getOrDefault(key, unfinished.get(key));
		if (value == null) {
			String[] row = row(key);
			if (row.length == 0) {
				throw new IllegalStateException("no recorded binding for " + key);
			}
			try {
				value = make(key, row[2], row[3]);
			} catch (ReflectiveOperationException e) {
				throw new IllegalStateException("cannot create " + key, e);
			}
			if (row[1].equals("singleton")) {
				singletons.put(key, value);
			}
		}
		return value;
	}

	private Object make(String key, String kind, String detail) throws ReflectiveOperationException {
		String[] words = detail.split(" ");
		return switch (kind) {
			case "injector" -> this;
			case "string" -> detail;
			case "boolean" -> Boolean.valueOf(detail);
			case "link" -> get(detail);
			case "provider" -> (Provider<?>) () -> get(detail);
			case "provided" -> ((jakarta.inject.Provider<?>) get(detail)).get();
			case "members" -> getMembersInjector(Object.class);
			case "new" -> injected(key, open(type(words[0]).getDeclaredConstructor(types(words))).newInstance(values(words)));
			case "field" -> injected(key, type(words[0]).getField(words[1]).get(null));
			case "module" -> injected(key, type(words[0]).getMethod(words[1]).invoke(type(words[0]).getConstructor().newInstance()));
			default -> throw new IllegalStateException(key + " could not be recorded: " + detail);
		};
	}

	private Object injected(String key, Object object) {
		unfinished.put(key, object);
		try {
			injectMembers(object);
			return object;
		} finally {
			unfinished.remove(key);
		}
	}

	@Override
	public synchronized void injectMembers(Object object) {
		String[] row = row(MEMBERS.concat(object.getClass().getName()));
		try {
			for (int i = 1; i < row.length; i++) {
				String[] words = row[i].split(" ");
				if (words.length == 3) {
					Object value = get(words[2]);
					if (!(object instanceof Injectable direct && direct.setInjectedField(words[0], words[1], value))) {
						open(type(words[0]).getDeclaredField(words[1])).set(object, value);
					}
				} else {
					open(type(words[0]).getDeclaredMethod(words[1], types(words))).invoke(object, values(words));
				}
			}
		} catch (ReflectiveOperationException e) {
			throw new IllegalStateException("cannot inject into " + object.getClass(), e);
		}
	}

	private static Class<?>[] types(String[] call) throws ClassNotFoundException {
		Class<?>[] types = new Class<?>[call.length / 2 - 1];
		for (int i = 0; i < types.length; i++) {
			types[i] = type(call[2 + 2 * i]);
		}
		return types;
	}

	private Object[] values(String[] call) {
		Object[] values = new Object[call.length / 2 - 1];
		for (int i = 0; i < values.length; i++) {
			values[i] = get(call[3 + 2 * i]);
		}
		return values;
	}

	private static Class<?> type(String name) throws ClassNotFoundException {
		return name.equals("boolean") ? boolean.class : Class.forName(name);
	}

	private static <T extends AccessibleObject> T open(T member) {
		member.setAccessible(true);
		return member;
	}

	@Override
	public <T> T getInstance(Class<T> type) {
		return type.cast(get(type.getName()));
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> T getInstance(Key<T> key) {
		return (T) get(name(key));
	}

	/** Xtext looks for optional extensions this way. The language has none. */
	@Override
	public synchronized <T> List<Binding<T>> findBindingsByType(TypeLiteral<T> type) {
		if (row(BOUND.concat(type.getRawType().getName())).length > 0) {
			throw new UnsupportedOperationException(type.toString());
		}
		return List.of();
	}

	@Override public <T> Provider<T> getProvider(Class<T> type) { return () -> getInstance(type); }
	@Override public <T> Provider<T> getProvider(Key<T> key) { return () -> getInstance(key); }
	@Override public <T> MembersInjector<T> getMembersInjector(Class<T> type) { return this::injectMembers; }
	@Override public <T> MembersInjector<T> getMembersInjector(TypeLiteral<T> type) { return this::injectMembers; }
	@Override public Injector getParent() { return null; }

	// Introspection, which the language does not use.
	@Override public Map<Key<?>, Binding<?>> getBindings() { throw new UnsupportedOperationException(); }
	@Override public Map<Key<?>, Binding<?>> getAllBindings() { throw new UnsupportedOperationException(); }
	@Override public <T> Binding<T> getBinding(Key<T> key) { throw new UnsupportedOperationException(); }
	@Override public <T> Binding<T> getBinding(Class<T> type) { throw new UnsupportedOperationException(); }
	@Override public <T> Binding<T> getExistingBinding(Key<T> key) { throw new UnsupportedOperationException(); }
	@Override public Injector createChildInjector(Iterable<? extends Module> modules) { throw new UnsupportedOperationException(); }
	@Override public Injector createChildInjector(Module... modules) { throw new UnsupportedOperationException(); }
	@Override public Map<Class<? extends Annotation>, Scope> getScopeBindings() { throw new UnsupportedOperationException(); }
	@Override public Set<TypeConverterBinding> getTypeConverterBindings() { throw new UnsupportedOperationException(); }
	@Override public List<Element> getElements() { throw new UnsupportedOperationException(); }
	@Override public Map<TypeLiteral<?>, List<InjectionPoint>> getAllMembersInjectorInjectionPoints() { throw new UnsupportedOperationException(); }
}
