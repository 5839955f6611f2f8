//! A field reads a number as it was meant, or refuses it.

use flotilla_app::typed_number::{NumberUnit, read_number, read_whole};
use flotilla_text::i18n::Lang;

fn read(text: &str, unit: NumberUnit) -> Result<f64, String> {
    read_number(text, (0.0, 60_000.0, unit), Lang::English)
}

fn whole(text: &str) -> Result<u64, String> {
    read_whole(text, (0, u64::MAX), Lang::English)
}

#[test]
fn time_is_read_with_its_unit_and_decimal_sign() {
    for (millis, texts) in [
        (
            2_000.0,
            "2s|2 S|2 seconds|2秒|2000|2 000|2\u{202f}000 ms|2'000|2e3|+2000|2000.00",
        ),
        (1_500.0, "1,5 s|1.5s|1,50 seg|1.500,0|1,500.0|0,025 min"),
        (
            3_000.0,
            "3 sec.|3 segs.|3 segundos|3秒钟|3000 ms.|3000 msecs|3000 millis|0.05 mins",
        ),
        (1.5, "1,5|1.5| 1.5\u{a0}ms\r\n|1500 µs|1500us|\u{feff}1.5"),
        (7.5, "７。５|７．５ｍｓ|７，５|07.5"),
        (0.125, "0,125|0.125|.125|,125"),
        (166.667, "166.667|166,6670"),
        (5.0, "5.|5,|005"),
    ] {
        for text in texts.split('|') {
            assert_eq!(read(text, NumberUnit::Millis), Ok(millis), "{text:?}");
        }
    }
    assert_eq!(read("500 ms", NumberUnit::Seconds), Ok(0.5));
}

#[test]
fn share_is_read_in_percent() {
    for text in ["0,6", "0.6", "0,6 %", "０。６％"] {
        assert_eq!(read(text, NumberUnit::Percent), Ok(0.6), "{text}");
    }
    assert!(read("2s", NumberUnit::Percent).is_err());
    assert!(read("2s", NumberUnit::Plain).is_err());
}

#[test]
fn other_text_is_refused_with_the_limits() {
    let texts = "|.|ms|10–20|10-20|10..20|10 20|1 5|1,5,0|1.2.3|1,00,000|1/2|1:30|2k|2 ss|2 s..|2 m|5 %|1s 500ms|1O|0x10|~50|-5|(5)|61 s|nan|inf|1e999|½";
    for text in texts.split('|') {
        let message = "Enter a number from 0 to 60000 ms.".to_owned();
        assert_eq!(read(text, NumberUnit::Millis), Err(message), "{text:?}");
    }
}

#[test]
fn sign_that_may_mark_thousands_is_refused_with_both_readings() {
    for (text, large, small) in [
        ("1,000", "1000", "1"),
        ("1.500", "1500", "1.5"),
        ("12,345", "12345", "12.345"),
    ] {
        let message = format!("“{text}” can mean {large} or {small}. Enter one of these.");
        assert_eq!(read(text, NumberUnit::Millis), Err(message.clone()));
        assert_eq!(whole(text), Err(message));
        assert!(
            [large, small]
                .iter()
                .all(|offer| read(offer, NumberUnit::Millis).is_ok())
        );
    }
}

#[test]
fn page_reads_its_own_decimal_comma() {
    let spanish = |text| read_number(text, (0.0, 60_000.0, NumberUnit::Millis), Lang::Es);
    assert_eq!(spanish("12,345"), Ok(12.345));
    assert!(spanish("1,500").is_err());
}

#[test]
fn limit_of_a_field_may_leave_one_reading() {
    let percent = |text| read_number(text, (0.0, 100.0, NumberUnit::Percent), Lang::English);
    assert_eq!(percent("1,125"), Ok(1.125));
    assert_eq!(percent("1.500"), Ok(1.5));
    assert_eq!(read("1,500 s", NumberUnit::Millis), Ok(1_500.0));
}

#[test]
fn whole_number_keeps_all_its_digits() {
    assert_eq!(whole("18446744073709551615"), Ok(u64::MAX));
    for text in [
        "1000000",
        "1,000,000",
        "1.000.000",
        "1 000 000",
        "1e6",
        "1000000.0",
    ] {
        assert_eq!(whole(text), Ok(1_000_000), "{text}");
    }
    for text in [
        "18446744073709551616",
        "1e19",
        "2.5",
        "1.024",
        "-1",
        "3 ms",
        "seven",
        "",
    ] {
        assert!(whole(text).is_err(), "{text}");
    }
}
