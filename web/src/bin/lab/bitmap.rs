//! Paints a scene in a worker, which has no canvas of its own.

use i18n::tr;
use js_sys::{Array, Function, Reflect};
use scene::tokens::{self, Theme};
use scene::{Color, Scene};
use wasm_bindgen::prelude::*;
use web_sys::CanvasRenderingContext2d;

/// Returns an `ImageBitmap` of a scene and its background, with `scale` pixels per CSS pixel. Fails
/// if the browser has no `OffscreenCanvas`. The tag `language` selects the font for characters that
/// Chinese and Japanese share.
pub(super) fn bitmap(
    scene: &Scene,
    dark: bool,
    scale: f64,
    language: &str,
) -> Result<JsValue, JsValue> {
    let (width, height) = (f64::from(scene.width), f64::from(scene.height));
    let size = Array::of2(&(width * scale).round().into(), &(height * scale).round().into());
    // In JavaScript: `new OffscreenCanvas(...size).getContext("2d")`.
    let canvas = Reflect::construct(&method(&js_sys::global(), "OffscreenCanvas")?, &size)?;
    let context: CanvasRenderingContext2d =
        method(&canvas, "getContext")?.call1(&canvas, &"2d".into())?.unchecked_into();
    Reflect::set(&context, &"lang".into(), &language.into())?;
    let theme = if dark { Theme::Dark } else { Theme::Light };
    bivalent_web::paint(&context, scene, theme, scale);
    // `paint` leaves the background transparent, so fill it in behind the picture, up to the last
    // pixel of the rounded size.
    context.set_global_alpha(1.0);
    context.set_global_composite_operation("destination-over")?;
    context.set_fill_style_str(&tokens::rgb(Color::Surface, theme).hex());
    context.fill_rect(0.0, 0.0, width + 1.0 / scale, height + 1.0 / scale);
    method(&canvas, "transferToImageBitmap")?.call0(&canvas)
}

/// Looks up a function that is a property of `object`.
fn method(object: &JsValue, name: &str) -> Result<Function, JsValue> {
    let found = Reflect::get(object, &name.into())?.dyn_into();
    found.map_err(|_| JsError::new(&tr!("this browser has no {name}")).into())
}
