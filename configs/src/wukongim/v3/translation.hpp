#pragma once

#include "configs/src/wukongim/translation.hpp"

namespace jindou::configs::wk::v3 {

/// Translates settings by the rules of v3. A value that v3 cannot read is an
/// error. A number outside its option's range gives the nearest allowed value,
/// with a note. Pure.
translation translate(settings all);

} // namespace jindou::configs::wk::v3
