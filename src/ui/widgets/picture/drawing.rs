//! A stand-in for a canvas that records its calls, to replay them on another canvas or write them
//! as SVG.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::CanvasRenderingContext2d;

/// The properties of a context that are recorded with each painting call.
const STYLE: [&str; 9] = [
    "fillStyle",
    "strokeStyle",
    "lineWidth",
    "globalAlpha",
    "lineCap",
    "lineJoin",
    "font",
    "textAlign",
    "textBaseline",
];

pub(super) struct RecordedCall {
    pub(super) method: String,
    pub(super) arguments: Vec<JsValue>,
    /// The values of [`STYLE`] at the call; empty unless the call paints.
    pub(super) style: Vec<JsValue>,
}

/// The name of a method, and its arguments. Optional arguments can be missing.
type Call = dyn Fn(String, JsValue, JsValue, JsValue, JsValue, JsValue, JsValue) -> JsValue;

pub(crate) struct CanvasRecording {
    /// Has the methods of a real context, but only records their calls.
    pub(crate) ctx: CanvasRenderingContext2d,
    pub(super) calls: Rc<RefCell<Vec<RecordedCall>>>,
    _call: Closure<Call>,
}

impl CanvasRecording {
    /// `real` measures the texts.
    pub(crate) fn new(real: CanvasRenderingContext2d) -> Result<Self, JsValue> {
        let canvas = real.clone();
        let (ctx, calls) = (Object::new(), Rc::new(RefCell::new(Vec::new())));
        let call = Closure::<Call>::new({
            let (ctx, calls) = (ctx.clone(), calls.clone());
            let saved = RefCell::new(Vec::new());
            move |method: String, a, b, c, d, e, f| {
                let mut arguments = vec![a, b, c, d, e, f];
                while arguments.last().is_some_and(JsValue::is_undefined) {
                    arguments.pop();
                }
                let mut style = Vec::new();
                match &*method {
                    "measureText" => {
                        return measure(&real, &ctx, &arguments).unwrap_or(JsValue::UNDEFINED);
                    }
                    // The recording has only its background so far.
                    "clearRect" => return JsValue::UNDEFINED,
                    "save" => saved.borrow_mut().push(style_of(&ctx)),
                    "restore" => set_style(&ctx, &saved.borrow_mut().pop().unwrap_or_default()),
                    "fill" | "fillRect" | "fillText" | "stroke" | "strokeRect" | "strokeText" => {
                        style = style_of(&ctx)
                    }
                    _ => {}
                }
                calls.borrow_mut().push(RecordedCall {
                    method,
                    arguments,
                    style,
                });
                JsValue::UNDEFINED
            }
        });
        for name in Object::get_own_property_names(&Object::get_prototype_of(&canvas)).iter() {
            if Reflect::get(&canvas, &name)?.is_function() {
                let method = call.as_ref().unchecked_ref::<Function>();
                Reflect::set(&ctx, &name, &method.bind1(&JsValue::NULL, &name))?;
            }
        }
        set_style(&ctx, &style_of(&canvas));
        Ok(Self {
            ctx: ctx.unchecked_into(),
            calls,
            _call: call,
        })
    }

    /// Replays the calls on `ctx`.
    pub(crate) fn draw_on(&self, ctx: &CanvasRenderingContext2d) -> Result<(), JsValue> {
        for RecordedCall {
            method,
            arguments,
            style,
        } in &*self.calls.borrow()
        {
            set_style(ctx, style);
            let method: Function = Reflect::get(ctx, &method.into())?.unchecked_into();
            Reflect::apply(&method, ctx, &arguments.iter().collect::<Array>())?;
        }
        Ok(())
    }
}

fn style_of(ctx: &JsValue) -> Vec<JsValue> {
    let field = |name: &str| Reflect::get(ctx, &name.into()).unwrap_or_default();
    STYLE.into_iter().map(field).collect()
}

fn set_style(ctx: &JsValue, style: &[JsValue]) {
    for (name, value) in STYLE.into_iter().zip(style) {
        // Every context has these properties.
        let _ = Reflect::set(ctx, &name.into(), value);
    }
}

fn measure(
    real: &CanvasRenderingContext2d,
    ctx: &JsValue,
    arguments: &[JsValue],
) -> Option<JsValue> {
    real.set_font(&Reflect::get(ctx, &"font".into()).ok()?.as_string()?);
    Some(
        real.measure_text(&arguments.first()?.as_string()?)
            .ok()?
            .into(),
    )
}
