//! The macros that define texts. The [parent module](super) shows how to use them.

/// A constant [`Text`](crate::i18n::Text) without placeholders.
#[macro_export]
macro_rules! text {
    ($(#[doc = $note:literal])* $english:literal $(as $context:literal)? $(,)?) => {{
        $crate::catalogue!(@check [$english] []);
        $crate::i18n::Text($crate::catalogue!(@source [$english] $($context)?))
    }};
}

/// Formats a text in the given language. Each placeholder needs an argument, as `name` or `name = value`.
#[macro_export]
macro_rules! say {
    (
        $lang:expr, $(#[doc = $note:literal])*
        $english:literal $(| $plural:literal for $count:ident)? $(as $context:literal)?
        $(, $name:ident $(= $value:expr)?)* $(,)?
    ) => {{
        $crate::catalogue!(@check [$english $($plural)?] [$($name)*] $($count)?);
        let text = $crate::i18n::Text($crate::catalogue!(@source [$english $($plural)?] $($context)?));
        match ($lang, $(&$crate::catalogue!(@value $name $($value)?),)*) {
            (lang, $($name,)*) => $crate::catalogue!(@say text, lang, [$($name)*] $($count)?),
        }
    }};
}

/// Defines a catalogue: see the [module](crate::i18n).
#[macro_export]
macro_rules! catalogue {
    (
        $(#[$about:meta])*
        $seen:vis enum $name:ident {
            $( $(#[$of:meta])* $text:ident: $english:literal $(as $context:literal)?; )+
        }
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        $seen enum $name { $( $(#[$of])* $text, )+ }

        impl $name {
            $seen fn get(self, lang: $crate::i18n::Lang) -> &'static str {
                let text = match self { $( Self::$text => $crate::text!($english $(as $context)?), )+ };
                text.get(lang)
            }
        }
    };
    (
        $(#[$about:meta])*
        $seen:vis enum $name:ident {
            $(
                $(#[doc = $note:literal])* $text:ident $(($($field:ident: $kind:ty),+))?:
                $english:literal $(| $plural:literal for $count:ident)? $(as $context:literal)?
                $(, $constant:ident = $value:expr)*;
            )+
        }
    ) => {
        $(#[$about])*
        #[derive(Clone, PartialEq, Eq, Debug)]
        $seen enum $name { $( #[doc = $english] $text $(($($kind),+))?, )+ }

        impl $name {
            $seen fn say(&self, lang: $crate::i18n::Lang) -> String {
                match self {
                    $( Self::$text $(($($field),+))? => $crate::say!(
                        lang, $english $(| $plural for $count)? $(as $context)? $($(, $field)+)? $(, $constant = $value)*
                    ), )+
                }
            }
        }

        /// Writes the English text of the value.
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&self.say($crate::i18n::Lang::English))
            }
        }
    };
    (
        $(#[$about:meta])*
        $seen:vis fn $name:ident::$method:ident($enum:ident) {
            $( $(#[doc = $note:literal])* $variant:ident: $english:literal $(as $context:literal)?; )+
        }
    ) => {
        impl $name {
            $(#[$about])*
            $seen fn $method(self, value: $enum) -> &'static str {
                let text = match value { $( $enum::$variant => $crate::text!($english $(as $context)?), )+ };
                text.get(self.lang())
            }
        }
    };
    (
        $(#[$about:meta])*
        $seen:vis $name:ident {
            $(
                $(#[$of:meta])* $text:ident $(($($argument:ident: $kind:ty),+))?:
                $english:literal $(| $plural:literal for $count:ident)? $(as $context:literal)?;
            )+
        }
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        $seen struct $name($crate::i18n::Lang);

        impl $name {
            $seen const fn new(lang: $crate::i18n::Lang) -> Self {
                Self(lang)
            }

            #[allow(dead_code, reason = "few catalogues use it")]
            $seen const fn lang(self) -> $crate::i18n::Lang {
                self.0
            }

            $( $crate::catalogue! {
                @method $(#[$of])* $seen $text ($($($argument: $kind),+)?) $english $(| $plural for $count)? $(as $context)?
            } )+
        }
    };

    (@method $(#[$of:meta])* $seen:vis $text:ident () $($source:tt)+) => {
        $(#[$of])*
        $seen fn $text(self) -> &'static str {
            $crate::text!($($source)+).get(self.0)
        }
    };
    (@method $(#[$of:meta])* $seen:vis $text:ident ($($argument:ident: $kind:ty),+) $($source:tt)+) => {
        $(#[$of])*
        $seen fn $text(self, $($argument: $kind),+) -> String {
            $crate::say!(self.0, $($source)+ $(, $argument)+)
        }
    };

    (@say $text:expr, $lang:expr, [$($name:ident)*] $($count:ident)?) => {{
        #[allow(unused_imports, reason = "some texts have no values")]
        use $crate::i18n::{Placeholder as _, PluralCount as _};
        let count = $crate::catalogue!(@count $($count)?);
        $text.say($lang, count, &[$((stringify!($name), &$crate::i18n::Argument($name).in_lang($lang))),*])
    }};
    (@count) => { 1 };
    (@count $count:ident) => { $count.plural_count() };
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };

    // The separators are `AFTER_CONTEXT` and `BETWEEN_FORMS`.
    (@source [$english:literal $($plural:literal)?] $($context:literal)?) => {
        concat!($($context, "\u{4}",)? $english $(, "\u{1f}", $plural)?)
    };

    // The number that chooses a plural form needs no placeholder.
    (@check [$($form:literal)+] [$($name:ident)*] $($count:ident)?) => {
        const _: () = assert!(
            $crate::i18n::has_placeholders(
                concat!($($form,)+ $("{", stringify!($count), "}")?),
                &[$(stringify!($name)),*]
            ),
            "{}",
            concat!("the placeholders differ from the arguments: ", $($form),+)
        );
    };
}
