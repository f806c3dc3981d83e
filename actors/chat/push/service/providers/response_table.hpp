#pragma once

#include "actors/basics/http_client/response.hpp"
#include "actors/chat/push/service/providers/push_job.hpp"

/// Decides what follows from the response of a provider. Pure.
namespace jindou::actors::device_push::providers {

/// `jitter` is a random number from 0 to 1. It makes the delay after a failure
/// of the provider up to a quarter longer.
outcome outcome_of(const push_job& job, const outbound::response& x,
                   double jitter);

/// Describes a response by its status and the provider's name of the error.
std::string reason_of(const outbound::response& x);

} // namespace jindou::actors::device_push::providers
