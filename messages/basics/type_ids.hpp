#pragma once

#include <caf/type_id.hpp>

// Types that may travel between nodes get an id here, by the name spelled: a
// name and a field order are a wire format. There are none: frames of nodes and
// lines of shells travel as strings.
CAF_BEGIN_TYPE_ID_BLOCK(jindou_messages, caf::first_custom_type_id)
CAF_END_TYPE_ID_BLOCK(jindou_messages)
