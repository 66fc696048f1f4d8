//! Targets: the identities of the things that a click, a tooltip or a highlight points at.
//!
//! A [`Target`] is opaque, so a scene can hold the targets of any diagram. Code that draws or looks
//! up a target uses an enum declared with [`targets!`](crate::targets). The text form is a kind
//! followed by its fields, separated by colons: `timer`, `m:4711`, `r:2:0`. Links, SVG files and
//! scripts contain this form, so it must not change.

use std::fmt::{self, Write};

/// The identity of something in a picture. The default target is the figure as a whole.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Target(String);

impl Target {
    /// Takes a target in text form from a script, a link, a lesson or a test.
    ///
    /// Any text is accepted. Malformed text gives a target that decodes to nothing.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        Self(text.to_owned())
    }

    /// Returns the text form.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns true for the default target, which names no part of the picture.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the variant of `T` that this target stands for, if there is one.
    #[must_use]
    pub fn decode<'a, T: Decode<'a>>(&'a self) -> Option<T> {
        T::decode(self)
    }

    /// Returns true if the target has one of the kinds of `T`, but its fields are invalid.
    #[must_use]
    pub fn is_malformed<'a, T: Decode<'a>>(&'a self) -> bool {
        let kind = self.0.split_once(':').map_or(self.as_str(), |(kind, _)| kind);
        T::KINDS.contains(&kind) && T::decode(self).is_none()
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// An enum of targets. [`targets!`](crate::targets) implements this trait.
pub trait Decode<'a>: Sized {
    /// The kind of each variant, as it appears in the text form.
    const KINDS: &'static [&'static str];

    /// Returns the first variant whose kind and fields match the target.
    fn decode(target: &'a Target) -> Option<Self>;
}

/// A value that can be a field of a target. Only the last field may contain a colon.
pub trait Field<'a> {
    /// Appends the text form of the value.
    fn write(&self, out: &mut String);

    /// Reads a value. Text that [`write`](Self::write) cannot produce gives `None`.
    fn read(text: &'a str) -> Option<Self>
    where
        Self: Sized;
}

impl<'a> Field<'a> for &'a str {
    fn write(&self, out: &mut String) {
        out.push_str(self);
    }

    fn read(text: &'a str) -> Option<Self> {
        Some(text)
    }
}

impl Field<'_> for Target {
    fn write(&self, out: &mut String) {
        out.push_str(&self.0);
    }

    fn read(text: &str) -> Option<Self> {
        Some(Self::parse(text))
    }
}

impl Field<'_> for u64 {
    fn write(&self, out: &mut String) {
        // Writing to a string cannot fail.
        let _ = write!(out, "{self}");
    }

    fn read(text: &str) -> Option<Self> {
        match text.as_bytes() {
            // `write` never produces a leading zero.
            [] | [b'0', _, ..] => None,
            digits => digits.iter().try_fold(0, |number: Self, digit| {
                let digit = char::from(*digit).to_digit(10)?;
                number.checked_mul(10)?.checked_add(digit.into())
            }),
        }
    }
}

/// Implements [`Field`] for narrower integers through `u64`, so that all share one parser.
macro_rules! integer_fields {
    ($($integer:ty),*) => {$(
        impl Field<'_> for $integer {
            fn write(&self, out: &mut String) {
                u64::try_from(*self).unwrap_or(u64::MAX).write(out);
            }

            fn read(text: &str) -> Option<Self> {
                u64::read(text)?.try_into().ok()
            }
        }
    )*};
}

integer_fields!(u8, u32, usize);

/// Joins a kind and its fields. All enums share this function, which keeps the pages small.
#[doc(hidden)]
#[must_use]
pub fn join(kind: &str, fields: &[&dyn Field<'_>]) -> Target {
    let mut text = kind.to_owned();
    for field in fields {
        text.push(':');
        field.write(&mut text);
    }
    // A field may be an id that was marked for a message.
    crate::id_marks::unmark(&mut text);
    Target(text)
}

/// Splits a target into `fields`, of which the last takes the rest of the text. Returns `None` if
/// the target has another kind or too few fields.
#[doc(hidden)]
pub fn split<'a>(target: &'a Target, kind: &str, fields: &mut [&'a str]) -> Option<()> {
    let rest = target.0.strip_prefix(kind)?;
    let Some((last, others)) = fields.split_last_mut() else {
        return rest.is_empty().then_some(());
    };
    let mut rest = rest.strip_prefix(':')?;
    for field in others {
        (*field, rest) = rest.split_once(':')?;
    }
    *last = rest;
    Some(())
}

/// Declares an enum of targets, with its conversions to and from [`Target`].
///
/// Each variant has a kind and up to three [`Field`]s. Variants may share a kind if their fields
/// tell them apart. An enum that borrows text must call its lifetime `'a`.
///
/// ```
/// use scene::{Target, targets};
///
/// targets! {
///     /// The parts of a table.
///     pub enum TableTarget<'a> {
///         /// The title.
///         Title = "title",
///         /// A cell, by column name and row.
///         Cell(&'a str, usize) = "cell",
///     }
/// }
///
/// let target = Target::from(TableTarget::Cell("cost", 2));
/// assert_eq!(target.as_str(), "cell:cost:2");
/// assert_eq!(target.decode(), Some(TableTarget::Cell("cost", 2)));
/// ```
#[macro_export]
macro_rules! targets {
    ($(
        $(#[$meta:meta])*
        $vis:vis enum $name:ident $(<$life:lifetime>)? {
            $($(#[$doc:meta])* $variant:ident $(($($field:ty),+))? = $kind:literal),+ $(,)?
        }
    )+) => {$(
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        $vis enum $name $(<$life>)? {
            $($(#[$doc])* $variant $(($($field),+))?),+
        }

        impl $(<$life>)? From<$name $(<$life>)?> for $crate::Target {
            fn from(typed: $name $(<$life>)?) -> Self {
                match typed {$(
                    $crate::targets!(@pattern $name $variant [a b c] $($($field),+)?) => {
                        $crate::target::join(
                            $kind,
                            $crate::targets!(@fields [a b c] $($($field),+)?),
                        )
                    }
                )+}
            }
        }

        impl<'a> $crate::target::Decode<'a> for $name $(<$life>)? {
            const KINDS: &'static [&'static str] = &[$($kind),+];

            fn decode(target: &'a $crate::Target) -> Option<Self> {
                $($crate::targets!(@decode target $variant $kind $($($field),+)?);)+
                None
            }
        }
    )+};

    // The helper rules have one case for each number of fields, whose types are `$x`, `$y` and
    // `$z`. The names `[a b c]` are passed in, because macro hygiene would otherwise hide the
    // variables that `@pattern` binds from `@fields`.

    // The pattern that binds a variant's fields.
    (@pattern $name:ident $variant:ident $names:tt) => { $name::$variant };
    (@pattern $name:ident $variant:ident [$a:ident $b:ident $c:ident] $x:ty) => {
        $name::$variant($a)
    };
    (@pattern $name:ident $variant:ident [$a:ident $b:ident $c:ident] $x:ty, $y:ty) => {
        $name::$variant($a, $b)
    };
    (@pattern $name:ident $variant:ident [$a:ident $b:ident $c:ident] $x:ty, $y:ty, $z:ty) => {
        $name::$variant($a, $b, $c)
    };

    // The bound fields, as a slice for `join`.
    (@fields $names:tt) => { &[] };
    (@fields [$a:ident $b:ident $c:ident] $x:ty) => { &[&$a] };
    (@fields [$a:ident $b:ident $c:ident] $x:ty, $y:ty) => { &[&$a, &$b] };
    (@fields [$a:ident $b:ident $c:ident] $x:ty, $y:ty, $z:ty) => { &[&$a, &$b, &$c] };

    // Returns from `decode` if the target is this variant, and otherwise falls through.
    (@decode $target:ident $variant:ident $kind:literal) => {
        if $crate::target::split($target, $kind, &mut []).is_some() {
            return Some(Self::$variant);
        }
    };
    (@decode $target:ident $variant:ident $kind:literal $($field:ty),+) => {
        let mut texts = [$($crate::targets!(@blank $field)),+];
        if $crate::target::split($target, $kind, &mut texts).is_some()
            && let Some(typed) = $crate::targets!(@read texts $variant $($field),+)
        {
            return Some(typed);
        }
    };
    // One empty string for each field gives `texts` its length.
    (@blank $field:ty) => { "" };
    // Builds the variant if the text of every field is valid.
    (@read $texts:ident $variant:ident $x:ty) => {
        <$x as $crate::target::Field<'_>>::read($texts[0]).map(Self::$variant)
    };
    (@read $texts:ident $variant:ident $x:ty, $y:ty) => {
        <$x as $crate::target::Field<'_>>::read($texts[0])
            .zip(<$y as $crate::target::Field<'_>>::read($texts[1]))
            .map(|(a, b)| Self::$variant(a, b))
    };
    (@read $texts:ident $variant:ident $x:ty, $y:ty, $z:ty) => {
        <$x as $crate::target::Field<'_>>::read($texts[0])
            .zip(<$y as $crate::target::Field<'_>>::read($texts[1]))
            .zip(<$z as $crate::target::Field<'_>>::read($texts[2]))
            .map(|((a, b), c)| Self::$variant(a, b, c))
    };
}

targets! {
    /// The entries of a legend.
    #[derive(Copy)]
    pub enum LegendTarget<'a> {
        /// Everything that is drawn with the legend symbol of this id.
        Symbol(&'a str) = "sign",
        /// A series, by the index of its chart in the scene and its own index in that chart.
        Series(u8, u8) = "key",
    }
}

/// The address of a page or the link of a run, as a target. Its text form is the address itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address<'a>(pub &'a str);

impl From<Address<'_>> for Target {
    fn from(address: Address<'_>) -> Self {
        Self(address.0.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    targets! {
        enum Example<'a> {
            Timer = "timer",
            Time(u64) = "t",
            Row(usize) = "r",
            Cell(usize, usize) = "r",
            Call(&'a str, u8, u32) = "call",
            Name(&'a str) = "n",
            Twin(Target) = "twin",
        }
    }

    #[test]
    fn each_variant_is_written_and_read_back() {
        for (typed, text) in [
            (Example::Timer, "timer"),
            (Example::Time(0), "t:0"),
            (Example::Time(u64::MAX), "t:18446744073709551615"),
            (Example::Row(2), "r:2"),
            (Example::Cell(2, 10), "r:2:10"),
            (Example::Call("A", 255, 7), "call:A:255:7"),
            (Example::Name("a:b"), "n:a:b"),
            (Example::Twin(Example::Cell(1, 0).into()), "twin:r:1:0"),
        ] {
            assert_eq!(Target::from(typed.clone()).to_string(), text);
            assert_eq!(Target::parse(text).decode(), Some(typed));
        }
    }

    #[test]
    fn invalid_fields_decode_to_nothing() {
        let numbers = ["t:", "t:x", "t:+1", "t:-1", "t:01", "t:1 ", "t:18446744073709551616"];
        let counts = ["t", "n", "timer:", "timer:1", "r:1:", "r:1:2:3", "call:A:1"];
        for text in numbers.into_iter().chain(counts).chain(["call:A:256:7", "t:\u{663}"]) {
            let target = Target::parse(text);
            assert_eq!(target.decode::<Example<'_>>(), None, "{text}");
            assert!(target.is_malformed::<Example<'_>>(), "{text}");
        }
    }

    #[test]
    fn other_kinds_decode_to_nothing_and_are_not_malformed() {
        for text in ["", ":", "timers", "time:1", "T:1", "\u{e9}:1"] {
            let target = Target::parse(text);
            assert_eq!(target.decode::<Example<'_>>(), None, "{text}");
            assert!(!target.is_malformed::<Example<'_>>(), "{text}");
        }
        assert_eq!(Target::parse(""), Target::default());
    }
}
