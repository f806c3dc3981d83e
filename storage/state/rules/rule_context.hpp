#pragma once

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/state/state.hpp"

/// Ends a rule if the argument, an `errc` or a `result<errc>`, objects. An
/// objection becomes the rejection of the command, and enters the digest. An
/// error of the store is returned instead, and never does.
#define REFUSE_IF(...)                                                         \
  do {                                                                         \
    TRY(jindou_objection, result<errc>{__VA_ARGS__});                          \
    if (jindou_objection != errc::none)                                        \
      return refuse(jindou_objection);                                         \
  } while (false)

namespace jindou::storage {

/// The base of a class that applies one family of commands. Its functions
/// return errors of the store. A rejection is a part of the result `res_`.
class rule_context {
public:
  rule_context(state& in, const record::head& head, command::applied& res)
      : state_(in), head_(head), res_(res) {
    // nop
  }

protected:
  result<void> refuse(errc why) {
    res_.error = why;
    return {};
  }

  state& state_;
  const record::head& head_;
  command::applied& res_;
  change_marks marks_{state_, head_.index};
};

} // namespace jindou::storage
