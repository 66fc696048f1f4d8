//! The macros that declare parameters. They generate only glue code. The logic is in ordinary
//! functions over `&[Spec]`.
//!
//! A *line* of a declaration is one field: a single parameter, or a group of them. A parameter's
//! *index* is its place in `SPECS`, which omits hidden parameters. Its *position* counts them too.

/// Declares a struct of parameters.
///
/// ```
/// # #[derive(Clone, Copy, Debug, PartialEq, Eq)]
/// # pub struct Time(u64);
/// # impl From<u64> for Time { fn from(us: u64) -> Self { Self(us) } }
/// # impl From<Time> for u64 { fn from(time: Time) -> Self { time.0 } }
/// # type Ratio = Time;
/// use params::{Parameters, choice, ms, params, percent, secs};
///
/// choice! {
///     /// What the store gives up in a partition.
///     pub enum Mode {
///         /// The minority refuses.
///         Cp "cp" => "consistent (CP)",
///         /// Both sides answer.
///         Ap "ap" => "available (AP)",
///     }
/// }
///
/// params! {
///     /// A replicated store.
///     pub struct Store {
///         /// The choice in a partition. [Gilbert 2002, theorem 1]
///         "mode" mode: Choice(Mode) = Mode::Cp;
///         /// Servers in the cluster. [Ongaro 2014, sec. 5.1]
///         "n" replicas: Count("servers") = 5, in 3..=9, link 101, step 2;
///         /// One-way latency of every link.
///         "lat" latency: Duration = ms(20), in ms(1)..=secs(2), log;
///         /// Messages lost on every link.
///         "loss" loss: Share = percent(2), in 0..=percent(50), label "message loss";
///         /// Sends a dead replica's writes to another. [DeCandia 2007, sec. 4.6]
///         "hints" hints: Switch = true, label "hinted handoff", when ("mode", "ap");
///     }
/// }
///
/// let (store, warnings) = Store::from_pairs(&[("loss".into(), "0.5%".into())]);
/// assert_eq!((store.replicas, u64::from(store.loss), warnings.len()), (5, 5_000, 0));
/// ```
///
/// Each line has an id, a field, a kind and a default, followed by options in any order. Each
/// option is a method of [`Spec`](crate::Spec): `in RANGE`, `link MAX`, `link_from MIN`,
/// `interval MIN`, `step STEP`, `log`, `label TEXT`, `when (ID, VALUE)`, `or_when LIST`,
/// `unless (ID, VALUE)`, `idle LIST`, `advanced`, `unlisted`, `fixed_by (ID, VALUE, DEFAULT)`,
/// `group TEXT`, `fault`, `factor`, `auto`, `buttons LIST`. [`check`](crate::check) rejects an
/// invalid declaration at compile time.
///
/// If a default depends on other parameters, the line `defaults = FUNCTION;` follows the struct. It
/// names the implementation of [`Parameters::derived_default`](crate::Parameters::derived_default).
///
/// The kinds are the variants of [`Kind`](crate::Kind). A `Switch` field is a `bool`, and a
/// `Choice` field is the given enum. `Duration` and `Share` fields use the types `Time` and `Ratio`
/// that are in scope. These types must convert from and into a `u64` of microseconds and of parts
/// per million, respectively. Every other field is a `u64`.
///
/// # Groups
///
/// Parameters that several structs share are declared once in a separate struct, and embedded with
/// `field: Group(Struct)`. Lines in braces override a parameter's default, range or label. The
/// option `hide` removes a parameter from controls and links, so that it keeps its value. Options
/// after the braces apply to every parameter of the group. Ids have no group prefix: a link
/// contains `lat=5ms`.
///
/// ```
/// # #[derive(Clone, Copy, Debug, PartialEq, Eq)]
/// # pub struct Time(u64);
/// # impl From<u64> for Time { fn from(us: u64) -> Self { Self(us) } }
/// # impl From<Time> for u64 { fn from(time: Time) -> Self { time.0 } }
/// # type Ratio = Time;
/// use params::{Parameters, ms, params, percent, secs};
///
/// params! {
///     /// How messages travel.
///     pub struct Network {
///         /// One-way latency of every link.
///         "lat" latency: Duration = ms(20), in ms(1)..=secs(2), log;
///         /// Messages lost on every link.
///         "loss" loss: Share = 0, in 0..=percent(50);
///         /// Messages that arrive twice.
///         "dup" duplication: Share = 0, in 0..=percent(50);
///     }
/// }
///
/// params! {
///     /// Servers that elect a leader.
///     pub struct Election {
///         /// Servers in the cluster.
///         "n" servers: Count("servers") = 5, in 3..=9;
///         /// The links between them.
///         network: Group(Network) {
///             "lat" = ms(5), in ms(1)..=ms(100);
///             "dup", hide;
///         };
///     }
/// }
///
/// let (election, warnings) = Election::from_pairs(&[("loss".into(), "2%".into())]);
/// assert_eq!((election.network.latency, election.network.loss), (Time(5_000), Time(20_000)));
/// assert_eq!((warnings.len(), Election::SPECS.len()), (0, 3));
/// assert_eq!((Election::SPECS[0].group, Election::SPECS[1].group), ("", "Network"));
/// ```
#[macro_export]
macro_rules! params {
    // The last rule is the entry point. The rules that start with `@` are its helpers, and each
    // handles one line. `$of` is the argument of a kind: a unit, an enum or a group's struct.

    // The type of the field.
    (@type Switch) => { bool };
    (@type Duration) => { Time };
    (@type Share) => { Ratio };
    (@type Choice $options:ident) => { $options };
    (@type ChoiceOrServers $options:ident) => { $crate::ChoiceOrServers<$options> };
    (@type Group $group:ident) => { $group };
    (@type $kind:ident $($unit:literal)?) => { u64 };

    // The `Kind` in the field's spec.
    (@kind Choice $options:ident) => { $crate::Kind::Choice($options::OPTIONS) };
    (@kind ChoiceOrServers $options:ident) => { $crate::Kind::Choice($options::OPTIONS) };
    (@kind $kind:ident $unit:literal) => { $crate::Kind::$kind { unit: $unit } };
    (@kind $kind:ident) => { $crate::Kind::$kind };

    (@takes_servers ChoiceOrServers) => { true };
    (@takes_servers $kind:ident) => { false };

    // Applies one option to a spec. `in` is a keyword, so its method is called `range`.
    (@option $spec:ident in $range:expr) => { $spec.range($range) };
    (@option $spec:ident $option:ident $($value:expr)?) => { $spec.$option($($value)?) };

    // The default of the field. The arguments are `KIND (OF) { MEMBER OVERRIDES } (DEFAULT)`.
    (@default Group ($group:ident) { $({ $id:literal $(= $default:expr)? })* } ()) => {{
        #[allow(unused_mut, reason = "a group may be taken as it is")]
        let mut group = $group::default();
        $($(
            $crate::Parameters::set_unclamped(&mut group, const { $crate::index_of($group::SPECS, $id) }, $default as u64);
        )?)*
        group
    }};
    (@default Duration () {} ($default:expr)) => { Time::from($default) };
    (@default ChoiceOrServers ($options:ident) {} ($default:expr)) => {
        $crate::ChoiceOrServers::Choice($default)
    };
    (@default Share () {} ($default:expr)) => { Ratio::from($default) };
    (@default $kind:ident ($($of:tt)?) {} ($default:expr)) => { $default };

    // Converts the field to a `u64`.
    (@value Choice $field:expr) => { $field as u64 };
    (@value ChoiceOrServers $field:expr) => {
        match $field {
            $crate::ChoiceOrServers::Choice(option) => option as u64,
            $crate::ChoiceOrServers::Servers(list) => list.value(),
        }
    };
    (@value $kind:ident $field:expr) => { u64::from($field) };

    // Converts a `u64` to the field's type.
    (@from Switch () $value:ident) => { $value != 0 };
    (@from Duration () $value:ident) => { Time::from($value) };
    (@from Share () $value:ident) => { Ratio::from($value) };
    (@from Choice ($options:ident) $value:ident) => { $options::nearest($value) };
    (@from ChoiceOrServers ($options:ident) $value:ident) => {
        $crate::ChoiceOrServers::from_value($value, $options::nearest)
    };
    (@from $kind:ident ($($unit:literal)?) $value:ident) => { $value };

    // Expands to the specs of one line: a single spec, or all specs of a group. The arguments are
    // `KIND (OF) { MEMBER OVERRIDES } [DOCS] (ID) FIELD (DEFAULT), OPTIONS`.
    (
        @specs Group ($group:ident)
        { $({ $id:literal $(= $default:expr)? $(, $member_option:ident $($member_value:expr)?)* })* }
        [$($doc:literal)*] () $field:ident () $(, $option:ident $($value:expr)?)*
    ) => {{
        const SPECS: [$crate::Spec; $group::SPECS.len()] = {
            let mut specs = $crate::with_heading($group::SPECS, stringify!($group));
            // The line's options apply to every member, and the overrides in braces come after.
            let mut index = 0;
            while index < specs.len() {
                let spec = specs[index];
                $( let spec = $crate::params!(@option spec $option $($value)?); )*
                specs[index] = spec;
                index += 1;
            }
            $(
                let index = $crate::index_of(&specs, $id);
                let spec = specs[index];
                $( let spec = spec.preset($default as u64); )?
                $( let spec = $crate::params!(@option spec $member_option $($member_value)?); )*
                specs[index] = spec;
            )*
            specs
        };
        &SPECS
    }};
    (
        @specs $kind:ident ($($of:tt)?) {}
        [$($doc:literal)*] ($id:literal) $field:ident ($default:expr)
        $(, $option:ident $($value:expr)?)*
    ) => {
        &[{
            let kind = $crate::params!(@kind $kind $($of)?);
            let spec = $crate::Spec::new($id, concat!($($doc),*), kind, $default as u64);
            let spec = spec.label(stringify!($field));
            let spec = $crate::Spec { takes_servers: $crate::params!(@takes_servers $kind), ..spec };
            $( let spec = $crate::params!(@option spec $option $($value)?); )*
            spec
        }]
    };

    // Reads or writes the parameter at `$position` and returns, if it is in this line. Otherwise
    // subtracts the line's parameters, so that `$position` is relative to the next line.
    (@read $this:ident $position:ident $field:ident Group $group:ident) => {
        if $position < $group::SPECS.len() {
            return $this.$field.get($position);
        }
        $position -= $group::SPECS.len();
    };
    (@read $this:ident $position:ident $field:ident $kind:ident $($of:tt)?) => {
        if $position == 0 {
            return $crate::params!(@value $kind $this.$field);
        }
        $position -= 1;
    };
    (@write $this:ident $position:ident $value:ident $field:ident Group $group:ident) => {
        if $position < $group::SPECS.len() {
            return $crate::Parameters::set_unclamped(&mut $this.$field, $position, $value);
        }
        $position -= $group::SPECS.len();
    };
    (@write $this:ident $position:ident $value:ident $field:ident $kind:ident $($of:tt)?) => {
        if $position == 0 {
            $this.$field = $crate::params!(@from $kind ($($of)?) $value);
            return;
        }
        $position -= 1;
    };

    // The entry point.
    (
        $(#[$meta:meta])*
        $vis:vis struct $name:ident {
            $(
                $(#[doc = $doc:literal])*
                $($id:literal)? $field:ident: $kind:ident $(($of:tt))?
                // Only a group has braces, which override the settings of its members.
                $({ $(
                    $member:literal $(= $member_default:expr)?
                    $(, $member_option:ident $($member_value:expr)?)*;
                )* })?
                $(= $default:expr)? $(, $option:ident $($value:expr)?)*;
            )*
        }
        $(defaults = $derived:path;)?
    ) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        $vis struct $name {
            $( $(#[doc = $doc])* pub $field: $crate::params!(@type $kind $($of)?), )*
        }

        impl Default for $name {
            fn default() -> Self {
                Self { $(
                    $field: $crate::params!(
                        @default $kind ($($of)?)
                        { $($({ $member $(= $member_default)? })*)? }
                        ($($default)?)
                    ),
                )* }
            }
        }

        const _: () = $crate::check($name::SPECS);

        #[allow(dead_code, reason = "not every declaration uses every accessor")]
        impl $name {
            /// The specs of each line, including the hidden ones.
            const LINES: &'static [&'static [$crate::Spec]] = &[$(
                $crate::params!(
                    @specs $kind ($($of)?)
                    { $($({
                        $member $(= $member_default)? $(, $member_option $($member_value)?)*
                    })*)? }
                    [$($doc)*] ($($id)?) $field ($($default)?) $(, $option $($value)?)*
                )
            ),*];

            /// The specs of the parameters, in declaration order.
            pub const SPECS: &'static [$crate::Spec] = {
                const SPECS: [$crate::Spec; $crate::visible_count($name::LINES)] =
                    $crate::visible_specs($name::LINES);
                &SPECS
            };

            /// Returns the value of the parameter at `index`, or 0 if `index` is out of range.
            #[must_use]
            pub fn get(&self, index: usize) -> u64 {
                $crate::Parameters::get(self, index)
            }

            /// Sets the parameter at `index` to the allowed value nearest to `value`.
            pub fn set(&mut self, index: usize, value: u64) {
                $crate::Parameters::set(self, index, value);
            }
        }

        impl $crate::Parameters for $name {
            const SPECS: &'static [$crate::Spec] = $name::SPECS;
            const POSITIONS: &'static [usize] = {
                const POSITIONS: [usize; $crate::visible_count($name::LINES)] =
                    $crate::visible_positions($name::LINES);
                &POSITIONS
            };

            #[allow(unused_assignments, reason = "nothing comes after the last line")]
            fn read(&self, mut position: usize) -> u64 {
                $( $crate::params!(@read self position $field $kind $($of)?); )*
                0
            }

            #[allow(unused_assignments, reason = "nothing comes after the last line")]
            fn write(&mut self, mut position: usize, value: u64) {
                $( $crate::params!(@write self position value $field $kind $($of)?); )*
            }

            $(fn derived_default(&self, id: &str) -> Option<u64> {
                $derived(self, id)
            })?
        }
    };
}

/// Declares the enum of a `Choice` parameter. Each option has a variant, an id and a label.
///
/// The enum needs at least one option. An option's doc comment becomes its help text. See
/// [`params!`](crate::params!) for an example.
#[macro_export]
macro_rules! choice {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident {
            $( $(#[doc = $doc:literal])* $variant:ident $id:literal => $label:literal ),+ $(,)?
        }
    ) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name {
            $( $(#[doc = $doc])* $variant, )+
        }

        const _: () = $crate::check_options($name::OPTIONS);

        #[allow(dead_code, reason = "not every declaration uses every accessor")]
        impl $name {
            /// Every value, in declaration order.
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];
            /// The id, label and help text of each option.
            pub const OPTIONS: &'static [$crate::Opt] = &[$($crate::Opt {
                id: $id,
                label: $label,
                help: concat!($($doc),*).trim_ascii(),
            }),+];

            /// Returns the id that links use.
            #[must_use]
            pub const fn id(self) -> &'static str {
                Self::OPTIONS[self as usize].id
            }

            /// Returns the display name, in the reader's language.
            #[must_use]
            pub fn label(self) -> &'static str {
                $crate::translate(Self::OPTIONS[self as usize].label)
            }

            /// Returns the option at `index`, or the last option if `index` is out of range.
            #[must_use]
            pub fn nearest(index: u64) -> Self {
                let last = Self::ALL.len() - 1;
                Self::ALL[usize::try_from(index).map_or(last, |index| index.min(last))]
            }
        }
    };
}
